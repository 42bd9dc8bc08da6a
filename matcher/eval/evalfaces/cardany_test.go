package evalfaces

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"vigie/matcher/eval"
	"vigie/models"
	"vigie/models/calibrate"
	"vigie/watchlist"
)

// anySet draws what a folder may hold: few or many persons with few or many photos,
// refused ones, copies, people who may be one.
func anySet(r *rand.Rand) *Set {
	set := &Set{Model: models.DlibModel, Excluded: calibrate.Pairs{}, Faults: calibrate.Pairs{}, Stages: map[string][]int64{}}
	most, copies, refused, doubtful := []int{1, 3, 8, 40, 130}[r.IntN(5)], r.IntN(4) == 0, r.IntN(3), r.IntN(3) == 0
	var names []string
	for at := range 1 + r.IntN(3) {
		g := GroupSet{Name: fmt.Sprint("group ", at)}
		noise := []float32{0, 0.3, 3}[r.IntN(3)]
		for p := range 1 + r.IntN(most) {
			name := fmt.Sprintf("%d/%d", at, p)
			names = append(names, name)
			own := make([]float32, models.DlibDim)
			for i := range own {
				own[i] = float32(r.NormFloat64())
			}
			if copies && r.IntN(2) == 0 {
				clear(own)
				own[1] = 1
			}
			g.Persons++
			for range 1 + r.IntN(1+r.IntN(6)) {
				photo := PhotoResult{Person: name, Refused: watchlist.FaceNone}
				if r.IntN(4) >= refused {
					photo = PhotoResult{Person: name, Template: make([]float32, len(own)), Quality: watchlist.FaceQuality{InterEye: float64(r.IntN(90)), Sharpness: r.Float64()}}
					for i := range own {
						photo.Template[i] = own[i] + noise*float32(r.NormFloat64())
					}
				}
				g.Photos = append(g.Photos, photo)
			}
		}
		set.Groups = append(set.Groups, g)
	}
	for range len(names) * len(names) {
		if a, b := names[r.IntN(len(names))], names[r.IntN(len(names))]; doubtful && a != b {
			set.Excluded.Add(a, b)
		}
	}
	return set
}

// Whatever a folder holds, its report can be written, and no table has a number that is
// none.
func TestAnyFolder(t *testing.T) {
	c, err := models.DefaultCalibration()
	if err != nil {
		t.Fatal(err)
	}
	for seed := range uint64(24) {
		set := anySet(rand.New(rand.NewPCG(seed, 11)))
		r, err := Evaluate(set, c, nil)
		if err != nil {
			if err.Error() != "evaluate faces: no photo gave a template" {
				t.Errorf("seed %d: %v", seed, err)
			}
			continue
		}
		dir := t.TempDir()
		if err := WriteCard(dir, r, eval.Machine{}); err != nil {
			t.Errorf("seed %d: %v", seed, err)
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, "card.md"))
		if err != nil || bytes.Contains(text, []byte("NaN")) || bytes.Contains(text, []byte("Inf")) {
			t.Errorf("seed %d: %v\n%s", seed, err, text)
		}
	}
}
