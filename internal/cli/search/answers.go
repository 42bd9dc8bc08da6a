package search

import (
	"strings"

	"vigie/api/client"
	"vigie/internal/cli"
)

const fromDocumentUsage = "what was read from a document, and not just stated: parents, birth_place"

// The values of --cannot-answer and --from-document.
var (
	questions    = []string{"name", "birth", "document", "photo", "parents", "birthplace"}
	statedFields = []string{"parents", "birth_place"}
)

func parseQuestions(values []string) (out []client.Question, _ error) {
	for _, value := range values {
		value = strings.TrimSuffix(value, cli.QuestionSuffix)
		if err := cli.OneOf("--cannot-answer", value, questions); err != nil {
			return nil, err
		}
		out = append(out, client.Question(value+cli.QuestionSuffix))
	}
	return out, nil
}

func parseStatedFields(values []string) (out []client.StatedField, _ error) {
	for _, value := range values {
		if err := cli.OneOf("--from-document", value, statedFields); err != nil {
			return nil, err
		}
		out = append(out, client.StatedField(value))
	}
	return out, nil
}
