package feed

import (
	"context"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// shareWords are the values of --share: the groups of an entry's fields, the reported documents, or nothing.
var shareWords = []string{"identity", "documents", "templates", "photo", "case", "objects", "reports", "nothing"}

// parseShare returns the grant that the values of --share describe, without its partner.
func parseShare(words []string) (grant client.SharingGrant, err error) {
	for _, word := range words {
		switch group := client.FieldGroup(word); {
		case word == "nothing" && len(words) > 1:
			return grant, cli.Usagef("--share: give nothing alone, or leave it out of the list")
		case word == "reports":
			grant.Reports = true
		case word != "nothing" && !slices.Contains(grant.Groups, group):
			grant.Groups = append(grant.Groups, group)
		}
	}
	return grant, nil
}

// replaceGrants makes grant the only one to its partner, and leaves the rest of the policy as it is.
func replaceGrants(ctx context.Context, env *cli.Env, grant client.SharingGrant) error {
	c := env.Client()
	policy, err := cli.Answer[client.SharingPolicy](c.GetSharingPolicy(ctx, &client.GetSharingPolicyParams{}))
	if err != nil {
		return err
	}
	policy.Grants = slices.DeleteFunc(policy.Grants, func(g client.SharingGrant) bool { return g.Partner == grant.Partner })
	if len(grant.Groups) > 0 || grant.Reports {
		policy.Grants = append(policy.Grants, grant)
	}
	if goOn, err := new(cli.Preview).Confirm(ctx, env, client.PlannedChange{Policy: policy}); !goOn {
		return err
	}
	return cli.Check(c.SetSharingPolicy(ctx, &client.SetSharingPolicyParams{IdempotencyKey: cli.IdempotencyKey()}, *policy))
}
