package fsm

import (
	"fmt"
	"reflect"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// handlers has the handler of each command, by the type of its body. A group has none: apply takes it apart.
var handlers = indexHandlers(
	on(func(s *step, c command.EntryPut) (command.Result, error) { return s.entryPut(&c, nil) }),
	onPointer((*step).entryBatch),
	on((*step).mergeEntries),
	on(func(s *step, c command.BatchUndo) (command.Result, error) { return s.batchUndo(&c, nil) }),
	onPointer((*step).editionUndo),
	onPointer((*step).putSource),
	on((*step).putUserUnderOrders),
	onPointer((*step).signIn),
	on((*step).sessionDrop),
	on(func(s *step, c command.APIKeyPut) (command.Result, error) { return s.apiKeyPut(c.Key) }),
	on(func(s *step, c command.MemberPut) (command.Result, error) { return s.memberPut(c.Member) }),
	on(func(s *step, c command.MemberDrop) (command.Result, error) { return s.memberDrop(c.ID) }),
	on((*step).tokenPut),
	on((*step).tokenBurn),
	on((*step).clusterSetup),
	on((*step).calibrationPut),
	onPointer((*step).reportPut),
	onPointer((*step).reportUndo),
	onPointer((*step).familyPropose),
	onPointer((*step).familyReview),
	onPointer((*step).borderPut),
	onPointer((*step).borderCertify),
	onPointer((*step).replaceBorder),
	onPointer((*step).noteBorderTaken),
	onPointer((*step).rekeyPartner),
	onPointer((*step).noteRetiredKeyUse),
	onPointer((*step).rekeyHome),
	onPointer((*step).updateEdgePost),
	onPointer((*step).countLateFindings),
	on((*step).borderEpoch),
	onPointer((*step).sharingPut),
	onPointer((*step).partnerPut),
	on((*step).putSent),
	on((*step).applyPartnerDecide),
	on((*step).partnerDrop),
	on(func(s *step, c command.FeedRekey) (command.Result, error) {
		if c.MoveAt > 0 {
			return s.moveFeed(&c)
		}
		return s.feedRekey(&c.Keys)
	}),
	onPointer((*step).feedTick),
	onPointer((*step).receivedParts),
	onPointer((*step).receivedPiece),
	onPointer((*step).receivedMark),
	onPointer((*step).receivedPurge),
	onPointer((*step).erase),
	onPointer((*step).faceSearchPut),
	on((*step).putBackups),
	onPointer((*step).adjudicate),
	on(func(s *step, c command.Clear) (command.Result, error) { return s.clear(c.Clearance) }),
	on((*step).acknowledge),
	on((*step).reportTheft),
	on((*step).advanceTheft),
	on((*step).resetClock),
	on((*step).applyRecheck),
	on((*step).followUpAdd),
	onPointer((*step).checkpoint),
	on(func(s *step, c command.CaseOpen) (command.Result, error) { return s.caseOpen(&c.Case) }),
	onPointer((*step).caseAdd),
	onPointer((*step).canaryPut),
	onPointer((*step).rulesPropose),
	onPointer((*step).rulesReview),
	on(func(s *step, c command.LevelPut) (command.Result, error) { return s.readerPut(c.Version) }),
	onPointer((*step).edgePostPut),
	onPointer((*step).edgePostJoin),
	on(func(s *step, c command.EdgePostDrop) (command.Result, error) { return s.edgePostDrop(c.Name) }),
	on((*step).putPostAccount),
	on((*step).recordStaffReport),
	on((*step).copyHomeStaff),
	on((*step).recordPostAccounts),
	on((*step).copyHomeNotes),
	onPointer((*step).homePut),
	on(func(s *step, _ command.FeedsLost) (command.Result, error) { return s.feedsLost() }),
	on(func(s *step, c command.FeedResume) (command.Result, error) { return s.resumeFeed(c.To) }),
	on((*step).noteRestored),
	on((*step).confirmRestored),
	onPointer((*step).takePostReturn),
	on(func(s *step, c command.LogsLost) (command.Result, error) {
		return command.Result{Code: command.OK}, s.tx.AddFormerLogs(c.Logs...)
	}),
	onPointer((*step).takeBack),
	onPointer((*step).photosBack),
	onPointer((*step).feedTrim),
	on((*step).feedBodies),
	onPointer((*step).reencode),
	onPointer((*step).headsSeen),
	onPointer((*step).feedCosigned),
	on(func(s *step, c command.WebhookPut) (command.Result, error) { return s.webhookPut(c.Webhook) }),
	on(func(s *step, c command.WebhookDrop) (command.Result, error) { return s.webhookDrop(c.Name) }),
	on(func(s *step, c command.WebhookClear) (command.Result, error) { return s.webhookClear(c.Name) }),
	on(func(s *step, c command.WebhooksTaken) (command.Result, error) { return s.webhooksTaken(c.Webhooks) }),
	on((*step).putTroubles),
	onPointer((*step).passkeyPut),
	onPointer((*step).passkeyDrop),
	onPointer((*step).passkeyUse),
	on((*step).touchSession),
	on((*step).putTwoFactors),
	on((*step).putSettings),
	on(func(s *step, c command.StopLift) (command.Result, error) { return s.stopLift(c.User) }),
	onPointer((*step).keySwitch),
	onPointer((*step).memberKeys),
	onPointer((*step).authorityPut),
	onPointer((*step).authorityDrop),
	onPointer((*step).alertOverridePut),
	onPointer((*step).disclose),
	onPointer((*step).receivedDisclosures),
)

// dispatch calls the handler of the command's kind.
func (s *step) dispatch() (command.Result, error) {
	if s.setup.home && atHome(s.env.Body) {
		return refused(command.AtHome)
	}
	h, ok := handlers[reflect.TypeOf(s.env.Body)]
	if !ok {
		return command.Result{}, fmt.Errorf("kind %d: %w", s.env.Kind, command.ErrUnknown)
	}
	return h.apply(s)
}

// handler applies the commands of one type.
type handler struct {
	body  reflect.Type
	apply func(*step) (command.Result, error)
}

// on returns the handler of the command that apply takes.
func on[T command.Body](apply func(*step, T) (command.Result, error)) handler {
	return handler{reflect.TypeFor[T](), func(s *step) (command.Result, error) { return apply(s, s.env.Body.(T)) }}
}

// onPointer is on for a function that takes a pointer to its own copy of the command.
func onPointer[T command.Body](apply func(*step, *T) (command.Result, error)) handler {
	return on(func(s *step, body T) (command.Result, error) { return apply(s, &body) })
}

func indexHandlers(all ...handler) map[reflect.Type]handler {
	return watchlist.IndexBy(all, func(h handler) reflect.Type { return h.body })
}
