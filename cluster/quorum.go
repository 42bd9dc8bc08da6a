package cluster

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"vigie/cluster/replica/repair"
	"vigie/watchlist"
)

// deadAfter is how long a voter has been silent when it counts as one that may not
// come back. Nothing is ever removed for it: a post behind a cut link looks the same.
// The figure is Vault's (dead_server_last_contact_threshold).
const deadAfter = 24 * time.Hour

// Quorum is how many voters the cluster can still lose, as one node sees it.
type Quorum struct {
	// Voters count for the quorum, Answering of them answer, this node counted, and
	// Needed must, for a leader and for every write.
	Voters    int `json:"voters"`
	Answering int `json:"answering"`
	Needed    int `json:"needed"`
	// Silent are the voters that do not answer, Dead those among them that have not for
	// a day.
	Silent []watchlist.NodeID `json:"silent,omitempty"`
	Dead   []watchlist.NodeID `json:"dead,omitempty"`
	// Advice says what endangers the quorum and what a person may do, "" for nothing.
	Advice string `json:"advice,omitempty"`
}

// Spare is how many more voters may fail before writes stop; below 0 they have.
func (q *Quorum) Spare() int { return q.Answering - q.Needed }

// quorumOf judges the voters among members. up is how long this node has run: it
// can't know that a voter has been silent for longer.
func quorumOf(members []MemberStatus, up time.Duration) Quorum {
	var q Quorum
	var silent, dead []string
	for _, m := range members {
		if !m.Voting {
			continue
		}
		q.Voters++
		if m.Reachable {
			q.Answering++
			continue
		}
		quiet := up
		if m.SeenMillis >= 0 {
			quiet = time.Duration(m.SeenMillis) * time.Millisecond
		}
		if m.Repairing {
			m.Name += " (" + repair.ErrRepairing.Error() + ")"
		}
		q.Silent = append(q.Silent, m.ID)
		silent = append(silent, m.Name)
		if quiet >= deadAfter {
			q.Dead = append(q.Dead, m.ID)
			dead = append(dead, m.Name)
		}
	}
	q.Needed = q.Voters/2 + 1
	q.Advice = q.advise(strings.Join(silent, ", "), strings.Join(dead, ", "))
	return q
}

func (q *Quorum) advise(silent, dead string) string {
	if len(q.Silent) == 0 {
		return ""
	}
	text := fmt.Sprintf("%s does not answer; %d more may fail before writes stop", silent, q.Spare())
	switch {
	case q.Spare() < 0:
		return fmt.Sprintf("%s does not answer, and writes need %d of the %d voters: start them or mend their links. If they are lost for good: 'vigie recover --help'", silent, q.Needed, q.Voters)
	case q.Spare() == 0:
		text = fmt.Sprintf("%s does not answer: when one more voter fails, writes stop", silent)
	}
	if dead == "" {
		return text
	}
	left := q.Voters - len(q.Dead)
	if q.Answering-(left/2+1) > q.Spare() {
		return text + fmt.Sprintf(". %s has been silent for a day or more: if it is gone for good, 'vigie cluster remove' makes the others count alone. If it is only cut off, leave it", dead)
	}
	return text + fmt.Sprintf(". %s has been silent for a day or more: if it is gone for good, join another voter ('vigie token create') and then 'vigie cluster remove' it. If it is only cut off, leave it", dead)
}

// adviseOnNamesakes names a silent member whose name another member bears, as happens when a wiped machine joins at a new address.
func adviseOnNamesakes(members []MemberStatus) string {
	for _, m := range members {
		isSuccessor := func(other MemberStatus) bool { return other.Reachable && other.Name == m.Name }
		if !m.Reachable && m.Name != "" && slices.ContainsFunc(members, isSuccessor) {
			return fmt.Sprintf("several members are called %s: if the silent one was replaced, run 'vigie cluster remove %s'", m.Name, m.ID)
		}
	}
	return ""
}
