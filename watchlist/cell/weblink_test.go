package cell

import "testing"

func TestDrop(t *testing.T) {
	for text, want := range map[string]string{
		"HTTPS://police.example/a,b.jpg?id=A1234567":       "",
		"www.police.example/1; http://police.example/2":    "",
		"Arrêté, voir https://police.example/1 ; A1234567": "Arrêté, voir  ; A1234567",
		"photos/awww.jpg": "photos/awww.jpg",
	} {
		if got := DropLinks(text); got != want {
			t.Errorf("%s: %q", text, got)
		}
	}
}
