package audit

// Last is the number of the last event.
func (p *Page) Last() uint64 { return p.First + p.tree.End() - 1 }
