package desk

import (
	"context"
	"errors"
	"math/rand/v2"

	"vigie/matcher/eval/evalnames"
)

// drawList draws listed persons with the officials' names in the folder names. The stream goes on to draw travellers.
func drawList(names string, seed uint64, entries int) (*stream, []listedPerson, error) {
	officials, err := evalnames.ReadOfficials(names)
	if err != nil {
		return nil, nil, err
	}
	s := &stream{r: rand.New(rand.NewPCG(seed, 0)), names: officials}
	list := make([]listedPerson, entries)
	for i := range list {
		list[i] = s.drawListed()
	}
	return s, list, nil
}

// startWithList starts a node without a second encoder, and enrols the list. The caller closes the node.
func startWithList(ctx context.Context, binary string, list []listedPerson) (*node, error) {
	n, err := startNode(ctx, binary, dlibAlone(), nil)
	if err != nil {
		return nil, err
	}
	if err := n.enrol(ctx, list); err != nil {
		return nil, errors.Join(err, n.close())
	}
	return n, nil
}
