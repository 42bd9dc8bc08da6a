package audit

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
)

// ListAudit reads this node's audit log and those that it keeps from before a restore, oldest first unless the newest are asked for.
// A cursor holds the number of the last event read and, after an @, the former node whose log has it.
func (h *Handler) ListAudit(ctx context.Context, req gen.ListAuditRequestObject) (gen.ListAuditResponseObject, error) {
	former, err := h.Node.Evidence.FormerLogs()
	if err != nil {
		return nil, err
	}
	out := gen.ListAudit200JSONResponse{Items: []client.AuditEvent{}}
	logs := []evidence.FormerLog{{Log: h.Node.Audit}} // The present log names no node.
	for _, l := range former {
		out.Missing = append(out.Missing, missingLogOut(l))
		if l.Log != nil {
			logs = append(logs, l)
		}
	}
	cur, err := request.ParseCursor(req.Params.Cursor, "audit", "newest", req.Params.Entry)
	newest := req.Params.Newest || req.Params.Entry != ""
	if !newest {
		cur, err = request.ParseCursor(req.Params.Cursor, "audit")
		slices.Reverse(logs)
	}
	if err != nil {
		return nil, err
	}
	var last uint64
	if cur.After != "" {
		number, node, _ := strings.Cut(cur.After, "@")
		i := slices.IndexFunc(logs, func(l evidence.FormerLog) bool { return string(l.Node) == node })
		if last, err = strconv.ParseUint(number, 10, 64); err != nil || i < 0 || newest && last == 0 {
			return nil, request.Fail("cursor_invalid")
		}
		logs = logs[i:]
	}
	for _, l := range logs {
		var events []watchlist.AuditEvent
		if room := cmp.Or(req.Params.Limit, request.DefaultPage) - len(out.Items); newest {
			events, last, err = h.readBackward(ctx, l.Log, last, room, watchlist.EntryID(req.Params.Entry))
		} else {
			events, last, err = readForward(l.Log, last, room)
		}
		if err != nil && l.Node == "" {
			return nil, err
		} else if err != nil { // Damage in an old log must not hide the present one.
			l.Log = nil
			out.Missing = append(out.Missing, missingLogOut(l))
		}
		for _, e := range events {
			item := auditOut(e)
			item.FormerNode = string(l.Node)
			out.Items = append(out.Items, item)
		}
		if last > 0 {
			out.Next = cur.Next(strings.TrimSuffix(strconv.FormatUint(last, 10)+"@"+string(l.Node), "@"))
			break
		}
	}
	h.nameActors(out.Items)
	if req.Params.Names {
		err = h.nameEntries(request.CallOf(ctx), out.Items)
	}
	return out, err
}

func missingLogOut(l evidence.FormerLog) client.MissingLog {
	out := client.MissingLog{Node: string(l.Node), Name: l.Name, Until: wire.TimeAt(l.Until)}
	if l.Log != nil {
		out.Since = wire.OptionalTime(l.Backup)
	}
	return out
}

// readForward returns at most limit events after the number after, and the number to go on after, or 0 at the end.
func readForward(log *audit.Log, after uint64, limit int) ([]watchlist.AuditEvent, uint64, error) {
	events, err := log.Read(after+1, limit)
	if err != nil || len(events) < limit {
		return events, 0, err
	}
	return events, events[len(events)-1].Seq, nil
}

// readBackward returns at most limit events before the number before, or from the end if that is 0. With an entry it returns only
// events about that entry. next is the number to go on before, or 0 at the beginning of the log.
func (h *Handler) readBackward(
	ctx context.Context, log *audit.Log, before uint64, limit int, about watchlist.EntryID,
) (out []watchlist.AuditEvent, next uint64, err error) {
	if next = log.Count() + 1; before > 0 {
		next = min(next, before)
	}
	if about != "" {
		out, err = log.ListEntryEvents(ctx, about, next-1, limit+1)
		if err != nil || len(out) <= limit {
			return out, 0, err
		}
		return out[:limit], out[limit].Seq + 1, nil
	}
	for next > 1 && len(out) < limit {
		from := next - min(next-1, uint64(limit))
		events, err := log.Read(from, int(next-from))
		if err != nil {
			return out, 0, err
		}
		// What was dropped for its age is passed over: then nothing comes before.
		events = slices.DeleteFunc(events, func(e watchlist.AuditEvent) bool { return e.Seq >= next })
		begins := len(events) == 0 || events[0].Seq != from
		for len(events) > 0 && len(out) < limit {
			e := events[len(events)-1]
			events, next = events[:len(events)-1], e.Seq
			out = append(out, e)
		}
		if begins && len(events) == 0 {
			next = 1
		}
	}
	if next <= 1 {
		next = 0
	}
	return out, next, nil
}

// verifyFormerLogs adds the logs from before a restore to the verification of this node's own log.
func (h *Handler) verifyFormerLogs(out *gen.VerifyAudit200JSONResponse) error {
	former, err := h.Node.Evidence.FormerLogs()
	if err != nil {
		return err
	}
	out.MissingLogs = len(former)
	for _, l := range former {
		var p evidence.LogProof
		if l.Log != nil {
			p, err = h.Node.Evidence.CheckLog(l.Log, l.Node).Verify()
			l.Damaged = err != nil
		}
		if l.Damaged {
			p.Damage = "it cannot be read; 'vigie audit verify' on the node says why"
		}
		out.EarlierEvents += int64(p.Events)
		if out.Intact && p.Damage != "" {
			out.Intact, out.Damage = false, "the log from before a restore: "+p.Damage
		}
	}
	return nil
}
