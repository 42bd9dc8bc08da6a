package listfile

import (
	"bytes"
	"encoding/json"
	"strconv"
	"time"

	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
)

// NormaliseJSON rewrites the dates, countries and sex of an entry in JSON, or of a part of one, from what people type into
// what the API takes: "expires_at": "2028-12-26" gets the last second of that day. Everything else stays as it is, also
// a text that is no JSON object. The error is a Problem whose Field is a JSON pointer.
func NormaliseJSON(text []byte, dates cell.Dates) ([]byte, error) {
	var entry map[string]any
	dec := json.NewDecoder(bytes.NewReader(text))
	dec.UseNumber()
	if !json.Valid(text) || dec.Decode(&entry) != nil || entry == nil {
		return text, nil
	}
	n := normaliser{past: dates, future: dates}
	n.future.Future = true
	for _, key := range []string{"issued", "review_by", "expires_at"} {
		n.rewrite(entry, "", key, func(s string) (string, *cell.Error) {
			dates.Future = key != "issued"
			t, err := ReadInstant(s, dates, key == "expires_at")
			if err == nil && t.IsZero() {
				err = field.ErrFullDate
			}
			return t.Format(time.RFC3339Nano), err
		})
	}
	n.rewrite(entry, "", "sex", func(s string) (string, *cell.Error) {
		sex, err := cell.Sexes.Read(s)
		return string(sex), err
	})
	for _, key := range []string{"nationalities", "releasable_to"} {
		list, _ := entry[key].([]any)
		for i := range list {
			item := map[string]any{strconv.Itoa(i): list[i]}
			n.rewrite(item, "/"+key, strconv.Itoa(i), readCountryCode)
			list[i] = item[strconv.Itoa(i)]
		}
	}
	for pointer, birth := range listObjects(entry, "births") {
		n.rewriteBirth(birth, pointer)
	}
	for pointer, document := range listObjects(entry, "documents") {
		n.rewrite(document, pointer, "issuer", readCountryCode)
		n.rewrite(document, pointer, "expiry", formatDate(n.future))
	}
	if n.problem != nil {
		return nil, *n.problem
	}
	return json.Marshal(entry)
}

// normaliser rewrites values, and keeps the first problem.
type normaliser struct {
	past, future cell.Dates
	problem      *Problem
}

// rewrite replaces a key's value by its reading, if the value is a text that is not empty.
func (n *normaliser) rewrite(object map[string]any, pointer, key string, read func(string) (string, *cell.Error)) {
	text, _ := object[key].(string)
	if text == "" {
		return
	}
	value, err := read(text)
	if object[key] = value; value == "" {
		delete(object, key)
	}
	if err != nil && n.problem == nil {
		n.problem = &Problem{Field: pointer + "/" + key, Code: err.Code, Detail: err.Detail}
	}
}

func (n *normaliser) rewriteBirth(birth map[string]any, pointer string) {
	n.rewrite(birth, pointer, "to", formatDate(n.past))
	n.rewrite(birth, pointer, "date", func(text string) (string, *cell.Error) {
		b, err := n.past.ReadOneBirth(text)
		if birth["to"] == nil && !b.To.IsZero() {
			birth["to"] = b.To.String()
		}
		if birth["place"] == nil && b.Place != "" {
			birth["place"] = b.Place
		}
		return b.From.String(), err
	})
}

// listObjects returns the objects in one of an entry's lists, by their JSON pointers.
func listObjects(entry map[string]any, key string) map[string]map[string]any {
	objects := map[string]map[string]any{}
	list, _ := entry[key].([]any)
	for i, item := range list {
		if object, ok := item.(map[string]any); ok {
			objects["/"+key+"/"+strconv.Itoa(i)] = object
		}
	}
	return objects
}

func formatDate(dates cell.Dates) func(string) (string, *cell.Error) {
	return func(text string) (string, *cell.Error) {
		d, err := dates.Read(text)
		return d.String(), err
	}
}

func readCountryCode(text string) (string, *cell.Error) {
	code, err := cell.CountryCode(text)
	return string(code), err
}
