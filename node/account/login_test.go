package account

import (
	"strings"
	"testing"
)

func TestParseLogin(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"m.n'diaye@police.sn": "m.n'diaye@police.sn", "M.N’Diaye@Police.SN": "m.n'diaye@police.sn", "n\u02bcdour": "n'dour",
		"aïssatou.ba": "aïssatou.ba", "ai\u0308ssatou.ba": "aïssatou.ba", "AÏSSATOU.BA": "aïssatou.ba",
		"conceição": "conceição", "Ŋom.Ɓah": "ŋom.ɓah", "ade\u0301\u0323": "adẹ\u0301", "7_a+b-c": "7_a+b-c",
	} {
		got, err := ParseLogin(typed)
		if again, _ := ParseLogin(got); got != want || again != want || err != nil {
			t.Errorf("%+q: %+q, then %+q, %v", typed, got, again, err)
		}
	}
	for _, typed := range []string{
		"", "a", "é", "'awa", ".awa", "\u0301awa", "awa diop", "awa\n", "<b>", "\xffawa", strings.Repeat("é", maxName+1),
		"\u0430dmin", "adm\u03b9n", "adm\u0131n", "\uff41dmin", "\u0251dmin", "o\ufb03cer", "\u01c0amine", // look-alikes
		"ad\u200bmin", "ad\u200dmin", "ad\u00admin", "ad\u034fmin", "admin\ufe0f", "\u202eadmin", "admin\u3164", // invisible
		"a.\u0307b", "a\u0301\u0301\u0301b",
	} {
		if got, err := ParseLogin(typed); err == nil {
			t.Errorf("%+q is taken as %+q", typed, got)
		}
	}
}

func TestParsePost(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"": "", "N'Djamena": "N'Djamena", "N’Djame\u0301na": "N'Djaména", "Kidira/Diboli (pont)": "Kidira/Diboli (pont)", "Ɓundu": "Ɓundu",
	} {
		if got, err := ParsePost(typed); got != want || err != nil {
			t.Errorf("%+q: %+q, %v", typed, got, err)
		}
	}
	for r := 'À'; r <= 'ɏ'; r++ {
		if got, err := ParsePost(string(r)); got != string(r) || err != nil {
			t.Errorf("%c, which the released contract accepts: %+q, %v", r, got, err)
		}
	}
	for _, typed := range []string{"R\u043esso", "Ros\u200bso", "Rosso\x7f", "<Rosso>", strings.Repeat("a", maxName+1)} {
		if got, err := ParsePost(typed); err == nil {
			t.Errorf("%+q is taken as %+q", typed, got)
		}
	}
}
