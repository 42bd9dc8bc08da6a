package demo

import (
	"context"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
)

// The posts of Utopia. The visitor works at centralPost, whose desk asks the centre, and at edgePost, which has its own machine.
const (
	centralPost = "Pont"
	edgePost    = "lagune"
)

// roles are the roles that people have. Each has an account at the centre whose login is the role's name.
var roles = []string{"officer", "supervisor", "keeper", "administrator", "auditor"}

// edgePrefix starts the logins of the edge post's staff.
const edgePrefix = edgePost + "."

// firstAccounts do the past month's cases. A chief gives the other of the two confirmations that an arrest needs.
var firstAccounts = []account{
	{"supervisor", "supervisor", centralPost, "Superviseur SPÉCIMEN"},
	{"chief", "supervisor", centralPost, "Chef SPÉCIMEN"},
}

// laterAccounts are made while the other nodes start, because hashing a password is slow.
var laterAccounts = []account{
	{"officer", "officer", centralPost, "Agent SPÉCIMEN"},
	{"keeper", "keeper", centralPost, "Gestionnaire SPÉCIMEN"},
	{"administrator", "administrator", centralPost, "Administrateur SPÉCIMEN"},
	{"auditor", "auditor", centralPost, "Auditeur SPÉCIMEN"},
	{edgePrefix + "officer", "officer", edgePost, "Agent SPÉCIMEN"},
	{edgePrefix + "supervisor", "supervisor", edgePost, "Superviseur SPÉCIMEN"},
	{edgePrefix + "chief", "supervisor", edgePost, "Chef SPÉCIMEN"},
}

var neighbourAccount = account{"administrator", "administrator", "DEMO Mali", "Administrateur SPÉCIMEN"}

// addAccounts makes several accounts, two at a time.
func (s *staff) addAccounts(ctx context.Context, admin *client.Client, accounts []account) error {
	var work errgroup.Group
	work.SetLimit(2)
	for _, a := range accounts {
		work.Go(func() error { return s.addAccount(ctx, admin, a) })
	}
	return work.Wait()
}
