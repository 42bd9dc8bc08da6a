package securitybench

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"image/draw"
	"image/jpeg"
	"math/rand/v2"
	"strings"

	"vigie/benchmarks"
	"vigie/models"
	"vigie/watchlist"
)

// person has what is planted of one made-up person, in words and bytes that nothing else
// holds.
type person struct {
	surname, number string
	template        []float32
	photo           []byte // nil without the face engine
}

// drawPerson makes up a person; the photo is the portrait with some noise.
func drawPerson(portrait []byte) (person, error) {
	word := func(letters string, n int) string {
		b := make([]byte, n)
		for i := range b {
			b[i] = letters[rand.IntN(len(letters))]
		}
		return string(b)
	}
	p := person{surname: "Z" + word("abdegiklmnorstuwy", 13), number: "Z" + word("ABCDEFGHJKLMNPRSTUVWXYZ0123456789", 13), template: make([]float32, 128)}
	for i := range p.template {
		p.template[i] = float32(rand.NormFloat64()) / 8
	}
	if portrait == nil {
		return p, nil
	}
	src, err := jpeg.Decode(bytes.NewReader(portrait))
	if err != nil {
		return p, fmt.Errorf("decode a portrait: %w", err)
	}
	dst := image.NewRGBA(src.Bounds())
	draw.Draw(dst, dst.Bounds(), src, src.Bounds().Min, draw.Src)
	for i, v := range dst.Pix {
		dst.Pix[i] = uint8(min(255, int(v)+rand.IntN(6)))
	}
	var out bytes.Buffer
	if err := jpeg.Encode(&out, dst, &jpeg.Options{Quality: 90}); err != nil {
		return p, fmt.Errorf("encode a portrait: %w", err)
	}
	p.photo = out.Bytes()
	return p, nil
}

// marks are the values to search for, by name, in the forms in which they were sent or may
// be stored.
func (p person) marks(who string) map[string][]byte {
	packed := watchlist.EncodeTemplate(p.template)
	out := map[string][]byte{
		who + ": name": []byte(p.surname), who + ": document": []byte(p.number), who + ": template": packed[64:96],
		who + ": template as sent": bytes.Trim(benchmarks.EncodeJSON(p.template[16:20]), "[]"),
	}
	if p.photo != nil {
		addPhoto(out, who+": photo", p.photo)
	}
	return out
}

// addPhoto adds three fragments of a photo, and one as base64.
func addPhoto(out map[string][]byte, what string, photo []byte) {
	for i := 1; i < 4; i++ {
		at := len(photo) / 4 * i / 3 * 3 // where base64 begins a group
		out[fmt.Sprintf("%s, fragment %d", what, i)] = photo[at : at+48]
	}
	at := len(photo) / 2 / 3 * 3
	out[what+" in base64"] = []byte(base64.StdEncoding.EncodeToString(photo[at : at+48]))
}

// entry is the person as an entry.
func (p person) entry() map[string]any {
	e := benchmarks.MakeEntry("Specimen "+p.surname, p.template, models.DlibModel)
	e["documents"] = []map[string]any{{"type": "passport", "number": p.number, "issuer": "SEN"}}
	if p.photo != nil {
		e["faces"] = append(e["faces"].([]map[string]any), map[string]any{"photo": map[string]any{"image": p.photo}})
	}
	return e
}

// probe is the person as a traveller who is searched.
func (p person) probe() map[string]any {
	out := map[string]any{
		"purpose": "test", "reason": "benchmark", "names": []map[string]any{{"full": "Specimen " + p.surname}},
		"documents": []map[string]any{{"number": p.number}},
	}
	if p.photo != nil {
		out["photos"] = []map[string]any{{"image": p.photo}}
	} else {
		out["templates"] = []map[string]any{{"values": p.template, "model": models.DlibModel}}
	}
	return out
}

// kind is what a mark is of, without whose it is.
func kind(mark string) string {
	_, k, _ := strings.Cut(mark, ": ")
	return k
}
