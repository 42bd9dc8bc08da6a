package feed

import (
	"fmt"
	"io"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// describeWitness says whether a partner shows this cluster the history that it shows to all its partners.
func describeWitness(p *client.PartnerList) string {
	switch {
	case p.SplitView != "" && p.SplitWith != "":
		return "NO: " + p.SplitWith + " was shown another history (" + p.SplitView + "); compare the history by voice"
	case p.SplitView != "":
		return "NO: it shows others another history than here (" + p.SplitView + "); compare the history by voice"
	case p.WitnessedAt.IsZero():
		return "not asked yet"
	case len(p.SameAs) == 0:
		return "the same, by its own word of " + cli.FormatTime(p.WitnessedAt)
	}
	return "the same, also to " + strings.Join(p.SameAs, ", ") + "; asked on " + cli.FormatTime(p.WitnessedAt)
}

// describeReceiving summarises the state of the list received from a partner.
func describeReceiving(p *client.PartnerList) string {
	if p.Origin == "" {
		return "nothing yet"
	}
	text := fmt.Sprintf("%d entries, %s", p.Entries, cli.DescribeListAge(p.AgeMs))
	if p.Quarantine != "" {
		text += ", IN QUARANTINE: " + p.Quarantine
	}
	if p.SplitView != "" {
		text += ", SHOWS DIFFERENT HISTORIES: 'vigie partner show " + p.Origin + "'"
	}
	return text
}

// writeObstacles prints why nothing flows, each cause with its remedy.
func writeObstacles(w io.Writer, partners ...client.Partner) {
	for _, p := range partners {
		for _, o := range p.Obstacles {
			cli.Row(w, "")
			if strings.HasPrefix(o.Code, "clock_") {
				cli.Rowf(w, "Check the clocks: %s", o.Detail)
			} else if strings.HasPrefix(o.Code, "keys_") {
				cli.Rowf(w, "Check the keys: %s", o.Detail)
			} else {
				cli.Rowf(w, "Nothing flows %s: %s", cli.Direction(p.Country, o), o.Detail)
			}
			cli.Row(w, "  -> "+o.Remedy)
		}
	}
}

// writeHeld prints what this cluster held from a partner that was removed.
func writeHeld(w io.Writer, h *client.PartnerHeld) {
	if h.Feed == "" {
		return
	}
	cli.Fieldf(w, "deleted here", "%d entries and %d reported documents", h.Entries, h.Reports)
	if h.Left > 0 {
		cli.Fieldf(w, "", "%d items go within the next seconds", h.Left)
	}
	cli.Fieldf(w, "as signed", "%s, step %d of epoch %d", cli.FormatTime(h.VerifiedAt), h.Size, h.Epoch)
	cli.Row(w, "feed", h.Feed)
	cli.Row(w, "state root", h.State)
}

func describeVerified(f client.PartnerSending) string {
	if f.AskedAt.IsZero() {
		return "-"
	}
	return fmt.Sprintf("%d (%d behind)", f.VerifiedSize, max(f.Size-f.VerifiedSize, 0))
}

func formatAgo(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return time.Since(t).Round(time.Second).String() + " ago"
}

// describeLoss says what became of the feed records that this cluster lost, or "" if it lost none.
func describeLoss(l client.FeedLoss, lost bool) string {
	switch {
	case !lost:
		return ""
	case !l.Asked:
		return fmt.Sprintf("the end of its feed was lost here: when it comes next, it hands in what it holds. "+
			"One without a link writes that into its file: 'vigie partner export … --lost-after %d'", l.Left)
	}
	text := fmt.Sprintf("the end of its feed was lost here, and came back on %s: %d items as signed, %d photos, %d taken off the list",
		cli.FormatTime(l.At), l.Returned, l.Photos, l.Ended)
	if l.Unclear+l.Newer > 0 {
		text += fmt.Sprintf("; %d to be looked at ('vigie country returned', and feed_ending_unclear in the log)", l.Unclear+l.Newer)
	}
	return text
}

func describeSending(f client.PartnerSending) string {
	switch {
	case f.AnotherHistory:
		return "HOLDS A HISTORY THAT THIS COUNTRY NEVER SIGNED: somebody else has an online key. 'vigie country --help' says how to revoke it"
	case f.Ahead:
		return "holds steps that this cluster has lost, and refuses what it says"
	case !f.Certified:
		return "no certificate is good for it: 'vigie country show'"
	case f.Unfinished:
		return "still looking at entries after a change of policy"
	}
	return "as of " + f.IssuedAt.UTC().Format(time.RFC3339)
}
