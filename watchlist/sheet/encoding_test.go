package sheet

import (
	"errors"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

func TestTextIsReadRightOrRefused(t *testing.T) {
	const arabic = "Nom;Prénom\nديالو;مامادو\n"
	western := []string{
		"Nom;Prénom\nKANTÉ;Aïssata\n", "Apelido;Nome\nDJALÓ;João\n", "Nome\nLuís\n", "Fodé", "Nome\nBafatá\n",
		strings.Repeat("DIOP;Awa\n", 500) + "SÈNE;Noël\n",
	}
	check := func(e encoding.Encoding, isRead bool, texts ...string) {
		for _, want := range texts {
			file, err := e.NewEncoder().Bytes([]byte(want))
			if err != nil {
				t.Fatal(err)
			}
			got, err := Text(file)
			refusal, _ := errors.AsType[Error](err)
			if isRead && (err != nil || string(got) != want) || !isRead && refusal.Code != CodeEncoding {
				t.Errorf("%v, %.30q: %.30q, %v", e, want, got, err)
			}
		}
	}
	for _, e := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		check(e, true, append(western, arabic, "Ɓuuɓa;KantÃ©\n")...)
	}
	check(charmap.Windows1252, true, append(western, "N°;Name\n1;N’Diaye\n", "Nom\u00a0: «Fodé» – l’aîné…\n", "Name\nSow\n")...)
	// Many type an acute accent for the apostrophe.
	check(charmap.Windows1252, true, "Nome\nN´Djai\n", "Name\nSa´id\n", "Facts\nthe People´s Council, the workers´ union, l´aîné\n")
	check(charmap.Macintosh, false, "Nome\nMaría\n", "Nome\nThaís\n", "Nome\nEloísa\n", "Nome\nAlanís\n")
	check(charmap.Windows1256, false, arabic)
	check(charmap.Macintosh, false, western...)
	check(charmap.CodePage850, false, western...)
	check(unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), false, append(western, arabic)...)

	if _, err := Text([]byte("é\n" + strings.Repeat("a\n", 600) + "A\xefssata\n")); err == nil || !strings.HasPrefix(err.Error(), "line 602") {
		t.Errorf("a mixed file: %v", err)
	}
}

func TestTextThatWasEncodedTwiceIsNoticed(t *testing.T) {
	for _, letter := range "áâãçéèêëíîïñóôõöúùûüÁÂÃÇÉÈÊËÍÎÏÑÓÔÕÖÚÙÛÜœ’ŋŊƁɓƊɗƴɛɔم" {
		twice, _ := charmap.Windows1252.NewDecoder().String("a" + string(letter) + "a")
		if !Misread(twice) {
			t.Errorf("%c as %s is not noticed", letter, twice)
		}
	}
}
