package region

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"vigie/cluster/registry"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// recoveryInstructions has the English text of each task after a loss. Its subject takes the place of SUBJECT.
var recoveryInstructions = map[string]string{
	"went_back": "THIS NODE HAS GONE BACK IN TIME, as to a snapshot of its disk: SUBJECT had a later list that it had signed. If " +
		"nobody put it back, its keys are stolen: see 'vigie country --help'.",
	"access": "These accounts and API keys WAIT, and open nothing: SUBJECT. Shut out again those that were shut out since, and let the " +
		"others in: 'vigie cluster confirm --access --except LOGIN --reason TEXT'.",
	"accounts":    "These accounts can sign in, with their earlier passwords. Disable again those that were shut out since: SUBJECT.",
	"keys":        "These API keys are not revoked. Revoke again those that were revoked since: SUBJECT.",
	"partners":    "These countries are partners. Remove again those that were removed since: SUBJECT.",
	"differences": "URGENT differences: SUBJECT. Somebody may be held or let go wrongly: read 'vigie country returned'.",
	"clearances": "Restored clearances that let nobody pass yet, and that no post disputes: SUBJECT. Have those revoked again that " +
		"were revoked since ('vigie hit clearances'), then run 'vigie cluster confirm --clearances --reason TEXT'.",
	"clearances_early": "The restored clearances let nobody pass yet. These posts have not said which were revoked since: SUBJECT. " +
		"Wait for them, or check 'vigie hit clearances' yourself. Then run 'vigie cluster confirm --clearances --reason TEXT'.",
	"confirm": "Read 'vigie country returned', and repeat what no post has returned: refusals, terms for partners, endings, erasures " +
		"and reports of stolen nodes. Ask this cluster's own desks whom they hold. Until you run 'vigie cluster confirm --reason TEXT', " +
		"every lead says to call the centre. Then make a backup.",
	"post_unconfirmed": "Post SUBJECT gets withdrawals but NO NEW ENTRIES. If it is still in your hands: " +
		"'vigie cluster confirm --post SUBJECT --reason TEXT'. If not: 'vigie cluster stolen SUBJECT'.",
	"post_silent": "Post SUBJECT has not given back what it holds. If this cluster has a new address, run " +
		"'vigie cluster post home HOST:PORT' there. To wait no longer: 'vigie country resume post/SUBJECT --reason TEXT'.",
	"post_quarantine": "Post SUBJECT has this cluster's list IN QUARANTINE, and may miss entries and withdrawals. " +
		"'vigie status' there says why. If this stays, note what only the post holds, remove it and set it up anew.",
	"partner_silent": "SUBJECT has not answered, and gets no withdrawals. If this cluster has a new address: " +
		"'vigie country setup --name NAME --address HOST:PORT', 'vigie partner card FILE', " +
		"and there 'vigie partner add FILE --fingerprint F --replace'.",
	"partner_held": "SUBJECT gets nothing, not even withdrawals, until you decide: see 'vigie country returned'.",
	"unsigned":     "SUBJECT gets nothing until the offline key signs: 'vigie country request FILE', 'sign', 'install'.",
}

func makeRecoveryTask(code string, subjects ...string) watchlist.Task {
	subject := strings.Join(subjects, ", ")
	return watchlist.Task{Code: code, Subject: subject, Detail: strings.ReplaceAll(recoveryInstructions[code], "SUBJECT", subject)}
}

// RestoredAt returns when the cluster last went back to an earlier state, in Unix milliseconds, or 0.
func (a Partners) RestoredAt() (int64, error) {
	r, err := registry.LastRestoration.Get(a.Registry)
	return r.At, err
}

// ListRecoveryTasks returns what people must do since a restore, a rollback or a recovery, and about posts that refuse the list.
func (a Partners) ListRecoveryTasks() ([]watchlist.Task, error) {
	urgent, clearances, errDifferences := a.listDifferenceTasks()
	review, errReview := a.listReviewTasks()
	waiting, errWaiting := a.Registry.ListUnconfirmed()
	feeds, errFeeds := registry.Feeds.List(a.Registry)
	border, errBorder := registry.Border.Get(a.Registry)
	if errors.Is(errBorder, watchlist.ErrNotFound) {
		errBorder = nil
	}
	if err := errors.Join(errDifferences, errReview, errWaiting, errFeeds, errBorder); err != nil {
		return nil, fmt.Errorf("list the tasks after a loss: %w", err)
	}
	if len(waiting) > 0 {
		urgent = append(urgent, makeRecoveryTask("access", waiting...))
	}
	tasks := slices.Concat(urgent, review)
	for _, f := range feeds {
		switch {
		case f.Ended:
		case f.ID.Post() != "":
			tasks = append(tasks, a.listPostTasks(&f)...)
		case f.Lost != nil:
			tasks = append(tasks, listPartnerTasks(&f, border)...)
		}
	}
	return append(tasks, clearances...), nil
}

// listDifferenceTasks returns the task that leads to urgent differences, and that of the clearances. Each list has at most one.
func (a Partners) listDifferenceTasks() (urgent, clearances []watchlist.Task, _ error) {
	review, err := a.readReview()
	count := watchlist.Count(review.Differences, func(d upkeep.Difference) bool { return d.IsUrgent })
	if count > 0 && review.IsOpen {
		urgent = append(urgent, makeRecoveryTask("differences", strconv.Itoa(count)))
	}
	switch {
	case review.AgreedClearances == 0:
	case len(review.OwingPosts) > 0:
		clearances = append(clearances, makeRecoveryTask("clearances_early", review.OwingPosts...))
	default:
		clearances = append(clearances, makeRecoveryTask("clearances", strconv.Itoa(review.AgreedClearances)))
	}
	return urgent, clearances, err
}

// listReviewTasks names who has access by the earlier state, until somebody has confirmed them.
func (a Partners) listReviewTasks() (tasks []watchlist.Task, _ error) {
	r, err := registry.LastRestoration.Get(a.Registry)
	if err != nil || r.At == 0 || r.Confirmed {
		return nil, err
	}
	admitted, err := a.Registry.ListAdmitted(r.At)
	if err != nil {
		return nil, err
	}
	add := func(code string, subjects ...string) {
		if task := makeRecoveryTask(code, subjects...); task.Subject != "" {
			tasks = append(tasks, task)
		}
	}
	add("went_back", r.ProvedBy)
	add("accounts", admitted.Accounts...)
	add("keys", admitted.Keys...)
	add("partners", admitted.Partners...)
	return append(tasks, makeRecoveryTask("confirm")), nil
}

func (a Partners) listPostTasks(f *registry.Feed) (tasks []watchlist.Task) {
	if f.UnconfirmedAt != 0 {
		tasks = append(tasks, makeRecoveryTask("post_unconfirmed", f.ID.Post()))
	}
	if isSilent(f) {
		tasks = append(tasks, makeRecoveryTask("post_silent", f.ID.Post()))
	}
	if post, err := a.Registry.EdgePost(f.ID.Post()); err == nil && a.Server.LastContact(&post).RefusesFeed {
		tasks = append(tasks, makeRecoveryTask("post_quarantine", f.ID.Post()))
	}
	return tasks
}

func listPartnerTasks(f *registry.Feed, own watchlist.Border) (tasks []watchlist.Task) {
	if isSilent(f) {
		tasks = append(tasks, makeRecoveryTask("partner_silent", f.ID.To()))
	} else if f.IsHeldBack() {
		tasks = append(tasks, makeRecoveryTask("partner_held", f.ID.To()))
	}
	if !isCertified(own, f.Epoch, f.Size, f.Issued) {
		tasks = append(tasks, makeRecoveryTask("unsigned", f.ID.To()))
	}
	return tasks
}

// isSilent reports whether the recipient's answer after a loss is still awaited.
func isSilent(f *registry.Feed) bool { return f.Unsettled() != "" && f.Lost.At == 0 }
