package cli

import "testing"

func TestReadersTakeWhatPeopleType(t *testing.T) {
	for _, tc := range []struct {
		read Reader
		// want maps a text to its value, or to "" if it is refused.
		want map[string]string
	}{
		{ReadDay, map[string]string{"31/12/2027": "2027-12-31", "31 DÉC 27": "2027-12-31", "03/04/2027": "", "2027": "", "néant": ""}},
		{ReadMonth, map[string]string{"2026-01": "2026-01", "Mars 2026": "2026-03", "2026": "", "2026-13": ""}},
		{ReadTime, map[string]string{
			"2026-03-03T14:00": "2026-03-03T14:00:00Z", "23/03/2026 8h05": "2026-03-23T08:05:00Z", "23/03/2026": "2026-03-23",
			"2026-03-03 14:00:09Z": "2026-03-03T14:00:09Z", "2026-03-03T14:00:00+01:00": "2026-03-03T13:00:00Z",
			"23/03/2026 2:00 pm": "2026-03-23T14:00:00Z", "23/03/2026 14h": "2026-03-23T14:00:00Z",
			"2026-03-03T25:00": "", "2026-03-03T14": "",
		}},
		{ReadOrigin, map[string]string{"mli": "MLI", "Gambie": "GMB", "ZZZ": "ZZZ", "post/rosso": "post/rosso", "none": ""}},
		{Purposes.Read, map[string]string{"BORDER check": "border_check", "border": "", "-": ""}},
		{DocumentTypes.Read, map[string]string{"CNI": "identity_card", "inconnu": ""}},
		{Choose("confirmed", "possible").Read, map[string]string{French.Word("confirmed"): "confirmed", "not confirmed": ""}},
	} {
		for text, want := range tc.want {
			typed := (&Env{Getenv: func(string) string { return "" }}).Typed()
			got := typed.Read(tc.read, "--flag", text)
			if typed.Err != nil {
				got = ""
			}
			if got != want {
				t.Errorf("%q is read as %q, want %q: %v", text, got, want, typed.Err)
			}
		}
	}
}
