package cli

import (
	"context"

	"vigie/api/client"
)

// DescribeStop says who waits or is held, and where.
func (l Language) DescribeStop(s client.Stop) string {
	state := l.Text("WAITING")
	if s.Held {
		state = l.Text("HELD")
	}
	if s.Held && s.Measure != "" {
		state += " (" + l.Word(s.Measure) + ")"
	}
	place := l.DescribeStopPlace(s)
	return l.Text("%s at %s, %s, on entry %s %s (record %s)", state, place, FormatTime(s.At), s.EntryId, s.EntryName, s.Id)
}

// TellStopsBeforeRemoval names the travellers whose stops involve a partner or an edge post, and returns their number.
func TellStopsBeforeRemoval(ctx context.Context, env *Env, of client.ListStopsParams) int {
	list, err := Answer[client.StopList](env.Client().ListStops(ctx, &of))
	if err != nil {
		env.Note("The node could not tell who is held: ask the posts.")
		return 0
	}
	for _, stop := range list.Items {
		env.Note("%s", Printable(English.DescribeStop(stop)))
	}
	if list.Hidden > 0 {
		env.Note("Travellers who wait or are held for other services: %d.", list.Hidden)
	}
	return len(list.Items) + list.Hidden
}
