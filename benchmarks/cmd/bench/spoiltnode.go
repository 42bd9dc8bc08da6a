package main

import (
	"context"
	"net/http"
	"slices"
	"strconv"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

type object = map[string]any

// node makes the requests of the trials.
type node struct{ cluster *clustertest.Cluster }

func (n *node) post(ctx context.Context, path string, in, out any) error {
	return benchmarks.CallPatiently(ctx, n.cluster, 0, http.MethodPost, path, in, out)
}

func isPhotoRefused(err error) bool { return benchmarks.HasStatus(err, http.StatusUnprocessableEntity) }

// findFace returns the box of the face in a photo, or the zero value if the node refuses the photo.
func (n *node) findFace(ctx context.Context, image []byte) (watchlist.Box, error) {
	var verdict client.PhotoVerdict
	if err := n.post(ctx, "/v1/faces/quality", object{"photo": object{"image": image}}, &verdict); err != nil || !verdict.Accepted {
		return watchlist.Box{}, err
	}
	return watchlist.Box{Left: verdict.Box.Left, Top: verdict.Box.Top, Right: verdict.Box.Right, Bottom: verdict.Box.Bottom}, nil
}

// list enters a person with a year of birth and a photo. If the photo is refused, he is listed without one, as a keeper would do.
func (n *node) list(ctx context.Context, who papers, image []byte) (id string, isWeak bool, _ error) {
	entry := benchmarks.MakeEntry(who.name, nil, "")
	entry["births"] = []object{{"date": strconv.Itoa(who.year)}}
	var written client.EntryWritten
	if err := n.post(ctx, "/v1/entries", entry, &written); err != nil {
		return "", false, err
	}
	var added client.FaceWritten
	err := n.post(ctx, "/v1/entries/"+written.Id+"/faces", object{"photo": object{"image": image}}, &added)
	if isPhotoRefused(err) {
		return written.Id, true, nil
	}
	return written.Id, slices.Contains(added.Face.Quality.Flags, watchlist.FlagLowQualityReference), err
}

func (n *node) withdraw(ctx context.Context, id string) error {
	return n.post(ctx, "/v1/entries/"+id+"/withdraw", object{"kind": "lifted", "reason": "end of the trial"}, nil)
}

// search checks a traveller with a photo, and with his papers unless they are zero. A refused photo gives the zero lead.
func (n *node) search(ctx context.Context, who papers, image []byte) (lead client.Lead, _ error) {
	probe := object{"photos": []object{{"image": image}}, "purpose": "border_check", "reason": "benchmark"}
	if who.name != "" {
		probe["names"], probe["birth"] = []object{{"full": who.name}}, object{"date": strconv.Itoa(who.year) + "-06-15"}
	}
	if err := n.post(ctx, "/v1/match", probe, &lead); !isPhotoRefused(err) {
		return lead, err
	}
	return client.Lead{}, nil
}
