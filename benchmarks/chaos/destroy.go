package chaos

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"vigie/cluster/clustertest"
)

// DestroyVoter destroys the voter that took a referral, after the arrest, and checks that the court file has both photos.
// It has three voters of its own, because it needs face engines, and because that voter does not come back.
func DestroyVoter(ctx context.Context, opt Options) (_ *Result, err error) {
	listed, errListed := os.ReadFile(filepath.Join(opt.Portraits, "profile-picture-1.jpg"))
	traveller, errTraveller := os.ReadFile(filepath.Join(opt.Portraits, "profile-picture-2.jpg"))
	models, errModels := filepath.Abs(opt.Models)
	if err := errors.Join(errListed, errTraveller, errModels); err != nil {
		return nil, err
	}
	home, err := clustertest.Start(ctx, clustertest.Options{Binary: opt.Binary, Dir: opt.Dir, Nodes: 3, Faces: true, ModelsDir: models})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, home.Close()) }()
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	res := NewResult(opt.Seed)
	res.Runs, res.Kinds["voter_destroyed"] = 1, 1
	country := CaseOptions{Home: home, Binary: opt.Binary, Dir: opt.Dir, Seed: opt.Seed}
	res.Casework, err = DestroyVoterWithCases(ctx, country, Photos{Listed: listed, Traveller: traveller})
	return res, err
}
