package matcher

import "vigie/watchlist"

// link notes, on each candidate, the linked warrants and the entries of other owners on the same person, and whose
// action goes first. The order of the candidates and their odds stay as they are.
func link(list []watchlist.Candidate) {
	for i := range list {
		c := &list[i]
		links := watchlist.Links{First: c.Entry.ID, Action: c.Entry.Action}
		for j := range list {
			o := &list[j]
			isWarrant := i != j && o.Entry.PersonID() == c.Entry.PersonID()
			isAlike := o.Entry.Origin != c.Entry.Origin && c.SamePerson(o) && !c.Entry.DistinctFrom(o.Entry)
			if !isWarrant && !isAlike {
				continue
			}
			links.HasWarrants = links.HasWarrants || isWarrant
			links.Entries = append(links.Entries, o.Entry.ID)
			if o.Entry.Action.Before(links.Action) || o.Entry.Action == links.Action && o.Entry.ID < links.First {
				links.First, links.Action = o.Entry.ID, o.Entry.Action
			}
		}
		if len(links.Entries) > 0 {
			c.Links = &links
		}
	}
}
