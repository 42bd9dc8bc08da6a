package cli

import (
	"fmt"

	"vigie/api/client"
)

var reencodingStates = map[client.ReencodingState]string{
	client.ReencodingStateWorking:       "under way",
	client.ReencodingStateDone:          "done",
	client.ReencodingStateOnRequest:     "not started, since the encoder is for evaluation ('vigie faces reencode --all' starts it)",
	client.ReencodingStateUpgrading:     "WAITS until every member runs this version",
	client.ReencodingStateFaceSearchOff: "WAITS while face search is off",
	client.ReencodingStateBlocked:       "WAITS, since this node can't write or encode at present",
}

// DescribeReencoding says in one line how far a node has got with the stored photos.
func DescribeReencoding(r client.Reencoding) string {
	line := fmt.Sprintf("Re-encoding: %s; %d of %d faces have both encoders", reencodingStates[r.State], r.Done, r.Total)
	for _, part := range []struct {
		n    int
		what string
	}{
		{r.Pending, "to do"},
		{r.NoPhoto, "without a photo"},
		{r.Missing, "with the photo missing"},
		{r.Failed, "failed ('vigie faces check' tells why)"},
		{r.OtherEncoder, "of another second encoder ('vigie faces reencode --all' replaces it)"},
	} {
		if part.n > 0 {
			line += fmt.Sprintf(", %d %s", part.n, part.what)
		}
	}
	return line
}
