package apitest

import "net/http"

// Seed is a request from which the fuzzer starts.
type Seed struct {
	// Operation is the id of the operation that the seed is made for, or "" if the seed suits any.
	Operation string
	// Media is the Content-Type of Body.
	Media string
	// ID stands for the parameters of the path.
	ID          string
	Query, Body string
}

// ListSeeds returns the seeds.
func ListSeeds() []Seed {
	const (
		entry = "SEN-0192f0c1-3333-7abc-8def-0123456789ab"
		probe = `{"purpose":"test","reason":"abc"}`
		form  = "--x\r\nContent-Disposition: form-data; name=\"probe\"\r\nContent-Type: application/json\r\n\r\n" + probe + "\r\n--x--"
	)
	makeSeed := func(operation, body string) Seed {
		return Seed{Operation: operation, Media: "application/json", ID: entry, Body: body}
	}
	return []Seed{
		{Media: "application/json", ID: "x", Query: "limit=1", Body: probe},
		{Media: "multipart/form-data; boundary=x", Body: form},
		{Media: "application/merge-patch+json", ID: entry, Query: "min_index=1&consistency=local", Body: `{"status":"active"}`},
		makeSeed("adoptCalibration", `{"file":"djI=","previous":"v1","reason":"on more people","dry_run":true}`),
		makeSeed("entryImpact", `{"purpose":"test","reason":"abc","travellers_per_day":10}`),
		makeSeed("proposeFamilyChange", `{"kind":"extend","family":"Diallo","spellings":["Djaloo","ߖߊ"],"source":"civil register",`+
			`"justification":"both sides of the border","dry_run":true}`),
		makeSeed("reviewFamilyChange", `{"accept":true,"reason":"seen in the register","revision":0}`),
		makeSeed("judgePhoto", `{"photo":{"image":"AAAA"}}`),
		makeSeed("replaySearch",
			`{"purpose":"test","reason":"abc","as_of_index":1,"calibration":"v1","photos":[{"image":"AAAA","source":"live"}]}`),
		makeSeed("searchEntries", `{"purpose":"test","reason":"abc","text":"name:diallo \"faux passeport\" gao* -visa"}`),
		makeSeed("match",
			`{"purpose":"test","reason":"abc","photos":[{"image":"AAAA","source":"live"},{"image":"AAAA","source":"document"}]}`),
	}
}

// IsFault reports whether a status is one that no request may cause: a 5xx other than 503.
func IsFault(status int) bool {
	return status >= http.StatusInternalServerError && status != http.StatusServiceUnavailable
}
