package plaintext

import (
	"encoding/json"
	"io"
)

// NewJSONEncoder returns an encoder whose output is safe to show, by EscapeJSON. It leaves <, > and & as they are.
func NewJSONEncoder(w io.Writer) *json.Encoder {
	enc := json.NewEncoder(escapingWriter{w})
	enc.SetEscapeHTML(false)
	return enc
}

// escapingWriter relies on getting whole characters, as it does from an encoder, which writes each value at once.
type escapingWriter struct{ to io.Writer }

func (w escapingWriter) Write(b []byte) (int, error) {
	if _, err := w.to.Write(EscapeJSON(b)); err != nil {
		return 0, err
	}
	return len(b), nil
}
