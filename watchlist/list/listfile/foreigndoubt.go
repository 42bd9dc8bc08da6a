package listfile

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

var (
	doubtRelative  = &cell.Error{Code: "relative", Detail: "the source has this person as a relative or associate, not as wanted"}
	doubtNotTarget = &cell.Error{Code: "not_target", Detail: "the source does not clearly say that this person is wanted or sanctioned"}
	doubtDead      = &cell.Error{Code: "dead", Detail: "the source says that this person has died or may have"}
	doubtEnded     = &cell.Error{Code: "listing_ended", Detail: "the source says that the listing has ended"}

	errVictim = &cell.Error{Code: "never_listed", Detail: "the source marks a victim, a witness or a migrant, and they are never listed"}
)

// The patterns are model-written. They match words without capitals, accents and punctuation.
const (
	protectedWords = `(victime?|victima|vitima|migrante?|immigrant|witness|temoin|refugee|refugiee?|plaignante?|complainant|survivor)`
	qualifiers     = `((role|crime|status|s?he|is|was|an?|identified|as|child|minor|enfant|mineure?|rescued|smuggled|human|trafficking|` +
		`traffick|irregular|illegal|presumed|alleged|potential) )*`
)

var (
	// namesProtected matches a clause that says what the person is, unlike "migrant smuggler" or "he beat a victim".
	namesProtected = lazyregexp.New(`^` + qualifiers + protectedWords + `($| (rescued|secourue?|mineure?|aged|in the case)\b|` +
		` (of|de|du|do|da) (\w+ ){0,2}(traff?ic|smuggl|traite|trata|exploit|network|reseau))`)
	mayBeProtected = lazyregexp.New(`^` + qualifiers + `(victime?|victima|vitima|witness|temoin)\b|\b(is|as|est) (a |une )?victime?\b`)
	mentionsOthers = lazyregexp.New(`\b` + protectedWords + `s?\b`)
	namesOffender  = lazyregexp.New(`\b(smuggl|trafficker|passeur|trafiquant|trafic|wanted|recherche)`)
	namesRelative  = lazyregexp.New(`^(wife|husband|spouse|widow|daughter|sister|mother|relative|epouse|fille) (of|de|du)\b`)
	saysDead       = lazyregexp.New(`\b(deceased|died|decedee?|fallecid[oa]|fallecio|falecid[oa]|faleceu|muerto|` +
		`(is|was|been|be|reportedly|reported|presumed|believed|confirmed) (dead|killed)|(his|her|date of) death|death (was )?confirmed|` +
		`(est|serait|presumee?) morte?|ete tuee?|son deces)\b|^(dead|morte?|killed (in|on|by|during))\b|توفي|متوفي`)
	saysEnded = lazyregexp.New(`\b(de ?listed|removed from (the )?(\w+ )?list|(radiee?|retiree?) de la liste|` +
		`no longer (wanted|listed|sanctioned)|(warrant|notice|sanctions?) (was |were )?(lifted|cancelled|withdrawn|revoked)|mandat leve|` +
		`(suprimid|excluid|retirad)[oa] de la lista)\b`)

	activeStatuses = strings.Split("active,actif,sanctioned,listed,designated,wanted,recherche,in force,"+
		"current,valid,at large,fugitive", ",")
	endedStatuses = strings.Fields("expired withdrawn inactive ended lifted revoked removed delisted cancelled " +
		"suspended arrested captured")
)

func joinWords(text string) string { return strings.Join(cell.Words(text), " ") }

// addDoubt notes a doubt with the source's words that raise it, if there are any.
func (p *ForeignPerson) addDoubt(doubt *cell.Error, words ...string) {
	p.Doubts = watchlist.AppendMissing(p.Doubts, doubt)
	if p.quotes == nil {
		p.quotes = map[*cell.Error][]string{}
	}
	for _, text := range words {
		if text = strings.TrimSpace(text); text != "" && len(p.quotes[doubt]) < maxQuotes && !slices.Contains(p.quotes[doubt], text) {
			p.quotes[doubt] = append(p.quotes[doubt], text)
		}
	}
}

const maxQuotes = 5

// Quote returns the source's words that raise one of the person's doubts, or "".
func (p *ForeignPerson) Quote(doubt *cell.Error) string {
	return strings.Join(p.quotes[doubt], " … ")
}

// judgeRemark looks in a free text for what speaks against listing the person.
func (p *ForeignPerson) judgeRemark(text string) {
	for sentence := range strings.FieldsFuncSeq(cell.DropLinks(text), func(r rune) bool { return r == '.' || r == '\n' }) {
		p.judgeSentence(sentence)
	}
}

func (p *ForeignPerson) judgeSentence(sentence string) {
	for clause := range strings.FieldsFuncSeq(sentence, func(r rune) bool { return strings.ContainsRune(",;:()", r) }) {
		clause = joinWords(clause)
		if namesProtected.MatchString(clause) {
			p.Refusal = errVictim
		} else if mayBeProtected.MatchString(clause) {
			p.addDoubt(doubtNotTarget, sentence)
		}
		if saysDead.MatchString(clause) {
			p.addDoubt(doubtDead, sentence)
		}
		if saysEnded.MatchString(clause) {
			p.addDoubt(doubtEnded, sentence)
		}
	}
}

// judgeStatus doubts every status that is not known to mean "wanted".
func (p *ForeignPerson) judgeStatus(status string) {
	p.judgeRemark(status)
	switch status = joinWords(status); {
	case status == "" || slices.Contains(activeStatuses, status) || saysDead.MatchString(status):
	case slices.Contains(endedStatuses, status):
		p.addDoubt(doubtEnded, status)
	default:
		p.addDoubt(doubtNotTarget, status)
	}
}
