package apitest

import (
	"strings"
	"testing"
)

const (
	// PlantedName is the name in the planted requests.
	PlantedName = "PLANTED-DIALLO"
	// PlantedPhoto is the photo in the planted requests, in base64.
	PlantedPhoto = "UExBTlRFRFBIT1RP"
	// PlantedCredential looks like an API key, and is none.
	PlantedCredential = "vk_planted-key_x"
)

// planted values must turn up in no refusal, log line, metric or audit event.
var planted = []string{PlantedName, "planted-key", "987654321.125", "ZZ9PLANT", "planted secret phrase", PlantedPhoto}

// CheckNotRepeated fails the test if text holds a planted value. what says where the text is from.
func CheckNotRepeated(t testing.TB, what, text string) {
	t.Helper()
	for _, value := range planted {
		if i := strings.Index(text, value); i >= 0 {
			t.Errorf("%s repeats %q: …%s…", what, value, text[max(0, i-80):min(len(text), i+80)])
		}
	}
}

// ListPlantedBodies returns bodies with planted values, which fail at different stages of a request.
func ListPlantedBodies() []string {
	values := strings.Repeat("987654321.125,", 128) + "987654321.125"
	return []string{
		`{"names":[{"full":"PLANTED-DIALLO","kind":"x"}],"planted-key":1}`,
		`{"names":"PLANTED-DIALLO"}`,
		`{"purpose":"PLANTED-DIALLO","reason":["ZZ9PLANT"],"sex":"ZZ9PLANT","nationality":"ZZ9PLANT"}`,
		`{"templates":[{"model":"ZZ9PLANT","values":[` + values + `]}],"purpose":"test","reason":"abc"}`,
		`{"templates":[{"values":[` + values + `]}]}`,
		`{"birth":{"date":"ZZ9PLANT"},"documents":[{"number":9,"issuer":"PLANTED-DIALLO"}]}`,
		`{"photos":[{"image":"UExBTlRFRFBIT1RP!"}],"mrz":{"lines":["ZZ9PLANT"]},"purpose":"test","reason":"abc"}`,
		`{"photos":[{"image":"UExBTlRFRFBIT1RP"}],"purpose":"test","reason":"abc"}`,
		`{"mrz":{"lines":["ZZ9PLANT<<","ZZ9PLANT"]},"purpose":"test","reason":"abc"}`,
		`{"limit":987654321.125,"min_index":"PLANTED-DIALLO"}`,
		`{"PLANTED-DIALLO":{"planted-key":["ZZ9PLANT"]}}`,
		`{"reason":"PLANTED-DIALLO`, `PLANTED-DIALLO`, `{"a":PLANTED-DIALLO}`,
		`{"category":"PLANTED-DIALLO","names":[{"kind":"primary","full":"ZZ9PLANT` + strings.Repeat("x", 300) + `"}],"issued":"ZZ9PLANT"}`,
		`{"login":"PLANTED-DIALLO","password":"planted secret phrase","role":"ZZ9PLANT"}`,
		`{"login":"someone","password":"planted secret phrase"}`,
		`{"old":"planted secret phrase","new":"planted secret phrase"}`,
		`{"lines":[{"line":1,"entry":{"category":"PLANTED-DIALLO","planted-key":1}}]}`,
	}
}

// ListPlantedQueries returns query strings with planted values.
func ListPlantedQueries() []string {
	return []string{
		"q=" + PlantedName + strings.Repeat("x", 300), "planted-key=1", "limit=ZZ9PLANT&cursor=ZZ9PLANT",
		"min_index=ZZ9PLANT&consistency=ZZ9PLANT", "cursor=" + PlantedName,
	}
}

// MakePlantedHeaders returns request headers with planted values.
func MakePlantedHeaders() map[string]string {
	return map[string]string{
		"Idempotency-Key": "planted-key !", "If-Match": "ZZ9PLANT", "Accept": "ZZ9PLANT/x, */*", "User-Agent": PlantedName,
		"X-Forwarded-For": "ZZ9PLANT",
	}
}
