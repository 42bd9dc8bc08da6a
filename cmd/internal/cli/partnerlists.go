package cli

import (
	"cmp"
	"fmt"
	"time"

	"vigie/api/client"
)

// listNameFrench names a country's list in French, for the officer.
func listNameFrench(country string) string {
	names := map[string]string{
		"SEN": "du Sénégal", "GMB": "de la Gambie", "MLI": "du Mali", "MRT": "de la Mauritanie", "GIN": "de la Guinée",
		"GNB": "de la Guinée-Bissau", "CPV": "du Cap-Vert", "CIV": "de la Côte d'Ivoire", "BFA": "du Burkina Faso", "NER": "du Niger",
		"SLE": "de la Sierra Leone", "LBR": "du Liberia", "GHA": "du Ghana", "TGO": "du Togo", "BEN": "du Bénin", "NGA": "du Nigeria",
		"MAR": "du Maroc", "DZA": "de l'Algérie", "TUN": "de la Tunisie", "ESP": "de l'Espagne", "FRA": "de la France",
	}
	if n := names[country]; n != "" {
		return "Liste " + n
	}
	return "Liste de " + country
}

func (l Language) nameList(country string) string {
	if l == French {
		return listNameFrench(country)
	}
	return l.Text("List of %s", country)
}

// describeListAge says how old a partner's list is.
func (l Language) describeListAge(p client.PartnerAge) string {
	switch d := time.Duration(p.AgeMs) * time.Millisecond; {
	case d >= unknownAge && p.Late:
		return l.Text("age unknown, a clock is wrong and entries may be missing")
	case d >= unknownAge:
		return l.Text("not received in full yet")
	case d < 2*time.Minute:
		return l.Text("current")
	case d < 2*time.Hour:
		return l.Text("%.0f minutes old", d.Minutes())
	case d < 48*time.Hour:
		return l.Text("%.0f hours old", d.Hours())
	default:
		return l.Text("%.0f days old", d.Hours()/24)
	}
}

// PartnerAgeLines says how old the list of each partner country is.
func (l Language) PartnerAgeLines(partners []client.PartnerAge) []string {
	out := make([]string, len(partners))
	for i, p := range partners {
		text := l.Text("%s: %s", l.nameList(p.Origin), l.describeListAge(p))
		if p.Quarantine != "" {
			text += l.Text("; NOTHING NEW IS ACCEPTED (%s)", p.Quarantine)
		} else if p.Late {
			text += l.Text("; late")
		}
		if p.Unusable > 0 {
			text += l.Text("; %d item(s) unusable here", p.Unusable)
		}
		out[i] = Printable(text)
	}
	return out
}

// PartnerListLines describes the copy of each partner's list for an administrator. On an edge post, the list of the
// country own is the home cluster's list.
func PartnerListLines(partners []client.PartnerList, own string) []string {
	out := make([]string, len(partners))
	for i, p := range partners {
		who := "Partner " + p.Origin
		if p.Origin == own {
			who = "Home's list"
		}
		text := fmt.Sprintf("%s: %d entries, %d reported documents, %s, step %d of epoch %d",
			who, p.Entries, p.Reports, DescribeListAge(p.AgeMs), p.Size, p.Epoch)
		if p.Behind > 0 {
			text += fmt.Sprintf(", %d steps behind", p.Behind)
		}
		switch {
		case p.Origin == own && !p.VerifiedAt.IsZero() && p.Behind == 0 && p.HeardAt.Sub(p.VerifiedAt) > 10*time.Minute:
			text += ", IN DOUBT: this post's time is ahead of its home's; if the home's clock is right, " + adviceResetClock
		case p.Late && time.Duration(p.AgeMs)*time.Millisecond >= unknownAge:
			text += ", IN DOUBT: it is dated " + FormatTime(p.VerifiedAt) + ", and the clock here or there is wrong, so entries may " +
				"be missing; where the time has leapt ahead, " + adviceResetClock
		case p.Late:
			text += ", LATE: the partner promised a newer list"
		}
		if p.Quarantine != "" {
			text += fmt.Sprintf(", IN QUARANTINE since %s: %s", p.QuarantinedAt.UTC().Format("2006-01-02 15:04 MST"), p.Quarantine)
			if p.QuarantineDetail != "" {
				text += " (" + p.QuarantineDetail + ")"
			}
			text += "; the list stays as it was verified last"
		}
		if p.UnusableReason == "ended_by_clock" {
			text += fmt.Sprintf("; %d items are MISSING: they ended by the time here, and are fetched again once that allows", p.Unusable)
		} else if p.Unusable > 0 {
			text += fmt.Sprintf("; %d items can't be found here, the last one %s: %s",
				p.Unusable, p.UnusableRecord, cmp.Or(unusableAdvice[p.UnusableReason], p.UnusableReason))
		}
		if p.Deleting > 0 {
			text = fmt.Sprintf("%s was removed: %d items are still to be deleted", who, p.Deleting)
		}
		out[i] = Printable(text)
	}
	return out
}

const adviceResetClock = "set the clock, stop the node and run 'vigie clock reset'"

// unusableAdvice says why a partner's record can't be searched here, and what to do. It is only read.
var unusableAdvice = map[string]string{
	"invalid_record":   "it breaks the rules for items; tell the partner, and compare versions",
	"foreign_document": "it reports a document that another country has issued; only the issuer can",
	"long_run":         "it reports more than 10,000 documents at once",
	"no_room":          "the partner's quota is full; 'vigie partner add CARD --replace --quota-mb' gives more",
}
