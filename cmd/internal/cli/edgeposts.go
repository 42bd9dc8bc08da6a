package cli

import (
	"cmp"
	"context"
	"fmt"

	"vigie/api/client"
)

// DescribePostProblems returns how to reach a post, and a line for each of its problems. Without problems it returns nothing.
func DescribePostProblems(p client.EdgePost) []string {
	if p.Problems == nil {
		return nil
	}
	lines := []string{English.describeReach(client.PostToCall{Name: p.Name, Phone: p.Phone, AskedAt: p.AskedAt}) + ":"}
	for _, problem := range *p.Problems {
		lines = append(lines, "  "+problem.Detail+" "+problem.Remedy)
	}
	return lines
}

// DescribePostsToCall returns a line for each post or partner that lacks a withdrawal.
func (l Language) DescribePostsToCall(posts []client.PostToCall) (lines []string) {
	for _, p := range posts {
		if p.Lacks {
			lines = append(lines, l.Text("CALL %s: it has not confirmed a withdrawal or a correction, and may still stop that person.",
				l.describeReach(p)))
		}
	}
	return lines
}

func (l Language) describeReach(p client.PostToCall) string {
	phone := cmp.Or(p.Phone, l.Text("no phone number"))
	if p.Partner != "" {
		phone = p.Partner + ", " + phone
	}
	if p.AskedAt.IsZero() {
		return fmt.Sprintf("%s (%s)", p.Name, phone)
	}
	return l.Text("%s (%s, last contact %s)", p.Name, phone, FormatTime(p.AskedAt))
}

// TellWhoLacksRevocation names the edge posts that cannot hear of a revoked clearance. Only those who keep entries may list them.
func TellWhoLacksRevocation(ctx context.Context, env *Env) {
	posts, err := Answer[client.PostToCallList](env.Client().ListPostsToCall(ctx, &client.ListPostsToCallParams{}))
	if err != nil {
		return
	}
	for _, p := range posts.Items {
		if l := env.Language(); p.CutOff && p.Partner == "" {
			env.Note("%s", Printable(l.Text("CALL %s: it is cut off, and still lets the traveller pass.", l.describeReach(p))))
		}
	}
}
