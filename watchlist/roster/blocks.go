package roster

import (
	"cmp"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// block is the columns of one person, in a table that may have several persons in a row.
type block struct {
	// label is the group header or the role that says who the person is, or "".
	label   string
	columns columns
}

var (
	// personalHeader matches the headers of details that belong to one person, and remarkHeader those that belong to the whole row.
	personalHeader = lazyregexp.New(`\b(age|idade|edad|tel\w*|phone|mobile|portable|contact\w*|ad+ress\w*|domicil\w*|morada|` +
		`residen\w*|prof\w*|occupation|ethnie|tribe|village|quartier|origine?|lien|sante|blessures?)\b`)
	remarkHeader = lazyregexp.New(`\b(obs|observ\w*|remar\w*|comment\w*|suites?|decision|execution|mainlevee|outcome)\b`)
	// identityHeader matches the group headers that say nothing about who a person is.
	identityHeader = lazyregexp.New(`^(etat civil|identi\w+( complete)?|renseignements|(personal )?(details|particulars|data)|` +
		`dados pessoais|datos personales)$`)
	yesOrNo = lazyregexp.New(`^((oui|non|yes|no|sim|nao|si)( (oui|non|yes|no|sim|nao|si))?|.?|\d.*)$`)
)

func (b *block) isBystander() bool { return bystanderWord.MatchString(joinWords(b.label)) }

func (b *block) hasName() bool { return b.columns.has(FullName, Surname, Given) }

// lacksName reports whether a column holds a part of the name that the block does not have yet.
func (b *block) lacksName(c *Column) bool {
	return !b.hasName() || c.Field != FullName && !b.columns.has(FullName, c.Field)
}

// repeatsName reports whether a column of names begins another person. "Prénom 1" and "Prénom 2" next to each other do not.
func (b *block) repeatsName(c *Column, all columns) bool {
	inParts := c.Field != FullName && all.has(Surname) && all.has(Given)
	return isMainName(c.Field) && slices.ContainsFunc(b.columns, func(have Column) bool {
		return have.Field == c.Field && have.key == c.key && c.key != "" && (!inParts || have.Index+1 < c.Index)
	})
}

// findLabel returns what the headers say about whose column this is.
func (all columns) findLabel(c *Column) string {
	if c.group != "" && !identityHeader.MatchString(joinWords(c.group)) {
		hasName := slices.ContainsFunc(all, func(o Column) bool { return o.group == c.group && isMainName(o.Field) })
		if hasName || bystanderWord.MatchString(joinWords(c.group)) {
			return c.group
		}
	}
	if isPersonField(c.Field) || bystanderWord.MatchString(joinWords(c.meaning.role)) {
		return c.meaning.role
	}
	return ""
}

// dropFalseRoles leaves a column such as "Victimes" unused if it holds counts, or yes and no.
func (all columns) dropFalseRoles(rows []sheet.Row) {
	for i := range all {
		c := &all[i]
		if !c.meaning.onlyRole || c.assigned {
			continue
		}
		// An X is a tick where the column has nothing else, and an unknown name otherwise.
		onlyTicks := slices.ContainsFunc(rows, func(row sheet.Row) bool { return cell.IsMark(cellAt(row, i)) }) &&
			!slices.ContainsFunc(rows, func(row sheet.Row) bool { return !cell.Empty(cellAt(row, i)) })
		if onlyTicks || holdsMostly(rows, i, func(text string) bool {
			return yesOrNo.MatchString(joinWords(enumerator.ReplaceAllString(text, "")))
		}) {
			c.Field, c.meaning.role = Unused, ""
		}
	}
}

// findBlocks returns the blocks, and the block of each column, which is nil for a column that they share.
func (all columns) findBlocks() (blocks, owners []*block) {
	current := &block{}
	blocks, owners = []*block{current}, make([]*block, len(all))
	for i := range all {
		c := &all[i]
		label := all.findLabel(c)
		if label == "" && !isPersonField(c.Field) {
			continue
		}
		next := chooseBlock(blocks, current, c, label)
		if next == nil || next.repeatsName(c, all) {
			next = &block{}
			blocks = append(blocks, next)
		}
		next.label, next.columns, owners[i] = cmp.Or(next.label, label), append(next.columns, *c), next
		if next.hasName() {
			current = next
		}
	}
	blocks = slices.DeleteFunc(blocks, func(b *block) bool { return len(b.columns) == 0 })
	all.assignOtherColumns(blocks, owners)
	return blocks, owners
}

// chooseBlock returns the block that a column continues, or nil.
func chooseBlock(blocks []*block, current *block, c *Column, label string) *block {
	if label == "" {
		groupEnded := len(current.columns) > 0 && current.columns[len(current.columns)-1].group != c.group
		first := slices.IndexFunc(blocks, func(b *block) bool { return b.hasName() && !b.isBystander() })
		switch {
		case isMainName(c.Field) && !current.lacksName(c) && (current.isBystander() || current.label != "" && c.Field != Given):
			return nil
		case groupEnded && current.isBystander() && first >= 0:
			return blocks[first]
		}
		return current
	}
	for _, b := range slices.Backward(blocks) {
		if b.label != "" && headerKey(b.label) == headerKey(label) {
			return b
		}
	}
	if bystanderWord.MatchString(joinWords(label)) {
		if isMainName(c.Field) && current.label == "" && !current.hasName() {
			return current
		}
	} else if !current.isBystander() && (!isMainName(c.Field) && c.group == "" || current.lacksName(c)) {
		return current
	}
	return nil
}

// assignOtherColumns gives a block the counters, remarks and unknown columns that are its own.
func (all columns) assignOtherColumns(blocks, owners []*block) {
	count, seen := map[string]int{}, map[string]int{}
	for _, c := range all {
		count[c.key]++
	}
	var left *block
	for i, c := range all {
		words := joinWords(c.Header)
		personal := personalHeader.MatchString(words) || c.Header == ""
		aboutCase := !personal && c.meaning.role == "" && (isCaseField(c.Field) || remarkHeader.MatchString(words))
		switch {
		case aboutCase && count[c.key] == 1 && (owners[i] == nil || c.group == all[len(all)-1].group):
			owners[i] = nil // Nothing tells where the last group ends.
		case owners[i] != nil:
			left = owners[i]
		case count[c.key] == len(blocks) && c.Header != "":
			owners[i] = blocks[seen[c.key]]
		case left != nil && (personal || count[c.key] > 1 || slices.Contains(owners[i:], left)):
			owners[i] = left
		}
		seen[c.key]++
	}
}

// splitBlocks returns a table for each person of a row. Most tables have one, and are returned as they are.
func (t *table) splitBlocks(list *List) (parts []*table) {
	t.columns.dropFalseRoles(t.rows)
	blocks, owners := t.columns.findBlocks()
	first := slices.IndexFunc(blocks, (*block).hasName)
	if len(blocks) < 2 || first < 0 {
		for _, b := range blocks {
			t.label = cmp.Or(t.label, b.label)
		}
		return []*table{t}
	}
	for _, b := range blocks {
		if !b.hasName() {
			for i, c := range t.columns {
				if c.Sheet, c.Field = t.name, Unused; owners[i] == b {
					list.Columns = append(list.Columns, c)
				}
			}
			continue
		}
		part := t.cutBlock(b, owners)
		// Without a label, a block beside the suspects or one unlike the first may hold anybody.
		sameFields := slices.EqualFunc(b.columns, blocks[first].columns, func(a, b Column) bool { return a.Field == b.Field })
		part.unexplained = b.label == "" && t.opt.Kind == Entries && (!sameFields && !blocks[first].isBystander() ||
			slices.ContainsFunc(blocks, func(o *block) bool { return o.label != "" && o.hasName() && !o.isBystander() }))
		parts = append(parts, part)
	}
	// If the row is about somebody unexplained, such as a migrant, a suspect's name beside it is only a detail of that person.
	if parts[0].unexplained {
		for _, part := range parts {
			part.unexplained = true
		}
	}
	return parts
}

// cutBlock returns the table of a block's own columns and the shared ones.
func (t *table) cutBlock(b *block, owners []*block) *table {
	part := *t
	part.columns, part.rows, part.label, part.notes = nil, nil, b.label, map[int]string{}
	for i, c := range t.columns {
		if owners[i] == b || owners[i] == nil {
			c.Index = len(part.columns) + 1
			part.columns = append(part.columns, c)
		}
	}
	for _, row := range t.rows {
		own, others := false, false
		for i, c := range t.columns {
			if text := cellAt(row, i); isPersonField(c.Field) && (!cell.Empty(text) || isDitto(text)) {
				own, others = own || owners[i] == b, others || owners[i] != b
			}
		}
		cut := row
		cut.Cells, cut.Struck = make([]string, len(part.columns)), nil
		for i, c := range part.columns {
			if cut.Cells[i] = cellAt(row, c.source-1); slices.Contains(row.Struck, c.source-1) {
				cut.Struck = append(cut.Struck, i)
			}
		}
		if own && others && len(row.Pictures) > 0 {
			cut.Pictures = nil
			part.sharedPictures += len(row.Pictures)
		}
		text := strings.Join(row.Cells, "")
		switch {
		case !own && countFilled(row.Cells) == 1 && countFilled(cut.Cells) == 0 && letters.MatchString(text) &&
			(!others || !hasClause(text) && headingWord.MatchString(joinWords(text))):
			part.notes[row.Line] = text
		case !own && others && !slices.ContainsFunc(part.columns, func(c Column) bool {
			return owners[c.source-1] == b && c.source < b.columns[0].source && letters.MatchString(cut.Cells[c.Index-1])
		}):
			continue
		}
		part.rows = append(part.rows, cut)
	}
	return &part
}
