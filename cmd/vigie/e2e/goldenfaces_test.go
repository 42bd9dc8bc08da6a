//go:build e2e

package e2e

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/models"
)

// goldenScores are the scores of a changed copy of each demonstration portrait against its entry, with the recommended models.
// Release 1.2.0 gives the same. A change of detection, alignment, either encoder or the calibration moves them.
var goldenScores = []float64{0.9713, 0.9899, 0.9850}

// TestJourneyGoldenFaces takes photos through a new node that has what the package has.
func TestJourneyGoldenFaces(t *testing.T) {
	t.Parallel()
	_, faces := needFaces(t)
	opt := clustertest.Options{Binary: vigieBinary(t), Dir: t.TempDir(), Nodes: 1, Faces: true, ModelsDir: recommendedDir(t)}
	c, err := clustertest.Start(t.Context(), opt)
	must(t, err)
	defer c.Close()
	l := newPortraitList(t, c, 0, 0)
	portrait := func(i int) []byte { return readFile(t, fmt.Sprintf("%s/profile-picture-%d.jpg", faces, i+1)) }
	for i, want := range goldenScores {
		l.add(0, portrait(i))
		const betweenProcessors = 0.003
		line := l.findOn(c, 0, i)
		if math.Abs(line.Score-want) > betweenProcessors || !strings.HasSuffix(line.Params["encoder"], "+reid-0095/1") {
			t.Errorf("portrait %d scores %.4f by %s, want %.4f", i, line.Score, line.Params["encoder"], want)
		}
	}
	l.portraits = append(l.portraits, portrait(len(goldenScores)))
	if stranger := l.match(0, len(goldenScores)); len(stranger.Candidates) > 0 || l.status(0).SecondEncoder.Detector != models.DetectorName {
		t.Errorf("a stranger raises %d leads, or the detector is not YuNet", len(stranger.Candidates))
	}
}
