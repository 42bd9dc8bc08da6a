package search

import (
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// FromDocumentUsage is the help of the flag that says which answers were read from a document.
const FromDocumentUsage = "the answers that you read in a document, and did not only hear: parents, birth_place"

// The values of --cannot-answer and --from-document.
var (
	questions    = []string{"name", "birth", "document", "photo", "parents", "birthplace"}
	statedFields = []string{"parents", "birth_place"}
)

// readQuestion reads a question, with or without the end of its code.
func readQuestion(t *cli.Typed, flag, text string) string {
	return cli.Choose(questions...).Read(t, flag, strings.TrimSuffix(strings.ToLower(text), cli.QuestionSuffix))
}

// ReadStatedFields reads fields between commas.
func ReadStatedFields(t *cli.Typed, flag, text string) string {
	fields := strings.Split(text, ",")
	for i, field := range fields {
		fields[i] = cli.Choose(statedFields...).Read(t, flag, field)
	}
	return strings.Join(fields, ",")
}

func toQuestions(values []string) (out []client.Question) {
	return watchlist.Map(values, func(value string) client.Question { return client.Question(value + cli.QuestionSuffix) })
}

// ToStatedFields converts the names of answered fields to the type of a request.
func ToStatedFields(values []string) (out []client.StatedField) {
	return watchlist.Map(values, func(value string) client.StatedField { return client.StatedField(value) })
}
