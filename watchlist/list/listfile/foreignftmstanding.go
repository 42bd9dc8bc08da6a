package listfile

import (
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
)

// isWantedTopic reports whether a topic is known to mean wanted, sanctioned or criminal. "sanction.linked" is not.
func isWantedTopic(topic string) bool {
	return slices.Contains(wantedTopics, topic)
}

var wantedTopics = strings.Fields("wanted sanction crime crime.boss crime.cyber crime.env crime.fin crime.fraud crime.terror " +
	"crime.theft crime.traffick crime.traffick.drug crime.traffick.human crime.war")

// findLinks returns the entities of a schema that refer to e.
func (e *entity) findLinks(schema string) []*entity {
	return slices.DeleteFunc(slices.Clone(e.links), func(link *entity) bool { return link.Schema != schema })
}

// isAccused reports whether a topic or a sanction is about the person themselves.
func (e *entity) isAccused() bool {
	return slices.ContainsFunc(e.texts("topics"), isWantedTopic) || len(e.findLinks("Sanction")) > 0
}

func (e *entity) hasSignOfListing() bool { return e.isAccused() || e.Target != nil && *e.Target }

// hasEnded reports whether a sanction's end has come, or its status is not known to mean that it is in force.
func (e *entity) hasEnded(today time.Time) bool {
	ends, statuses, now := e.texts("endDate"), e.texts("status"), today.Format(time.DateOnly)
	// A month or a year sorts before its days, so an end within the current one counts as come.
	isAhead := func(end string) bool {
		day, _, _ := strings.Cut(end, "T")
		_, err := watchlist.ParsePartialDate(day)
		return err == nil && day >= now
	}
	return len(ends) > 0 && !slices.ContainsFunc(ends, isAhead) ||
		len(statuses) > 0 && !slices.ContainsFunc(statuses, func(s string) bool { return slices.Contains(activeStatuses, joinWords(s)) })
}

// judgeSanctions doubts a person all of whose sanctions have ended.
func judgeSanctions(p *ForeignPerson, e *entity) {
	sanctions := e.findLinks("Sanction")
	if len(sanctions) > 0 && !slices.ContainsFunc(sanctions, func(s *entity) bool { return !s.hasEnded(p.dates.Today) }) {
		p.addDoubt(doubtEnded)
	}
}

// judgeEntity sets the doubts and the refusal of a person. fileHasSigns says that the file marks whom it lists.
func judgeEntity(p *ForeignPerson, e *entity, fileHasSigns bool) {
	topics := e.texts("topics")
	remarks := e.texts("topics", "notes", "summary", "description", "classification", "keywords", "position", "biography")
	for _, link := range e.links {
		if slices.Contains(link.texts("party", "participant", "member", "entity"), e.ID) {
			remarks = append(remarks, link.texts("role")...)
		}
	}
	hasTopic, hasSign := slices.ContainsFunc(topics, isWantedTopic), e.hasSignOfListing()
	isRelative, mayBeOther := len(e.findLinks("Family")) > 0, false
	for _, remark := range remarks {
		p.judgeRemark(remark)
		words := joinWords(remark)
		isRelative = isRelative || namesRelative.MatchString(words)
		mayBeOther = mayBeOther || mentionsOthers.MatchString(words) && !namesOffender.MatchString(words)
	}
	for _, status := range e.texts("status") {
		p.judgeStatus(status)
	}
	// A link does not say for certain which of its two ends has the role.
	linkNamesVictim := slices.ContainsFunc(e.links, func(link *entity) bool {
		return mentionsOthers.MatchString(joinWords(strings.Join(link.texts("role", "relationship"), " ")))
	})
	switch {
	case slices.Contains(topics, "role.rca") && !slices.Contains(topics, "sanction") && !slices.Contains(topics, "wanted"),
		isRelative && !hasSign:
		p.addDoubt(doubtRelative, remarks...)
	case e.Target != nil && !*e.Target, len(topics) > 0 && !hasTopic, fileHasSigns && !hasSign,
		(mayBeOther || linkNamesVictim) && !e.isAccused(), slices.Contains(e.texts("keywords"), "specimen"):
		p.addDoubt(doubtNotTarget, remarks...)
	}
	if e.first("deathDate") != "" {
		p.addDoubt(doubtDead, "deathDate: "+e.first("deathDate"))
	}
	judgeSanctions(p, e)
}
