package fsm_test

import (
	"fmt"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

func (z *fuzzer) addAccounts() {
	for _, id := range []string{"admin", "u1", "o1", "s1", "s2"} {
		u := user(id, id)
		u.Role = findTestRole(id)
		if id == "admin" || id == "u1" {
			u.Role = watchlist.RoleAdministrator
		} else {
			u.Post = "kidira"
		}
		z.send("admin", command.UserPut{User: u, Create: true})
	}
	z.send("node", command.MemberPut{Member: watchlist.Member{ID: "n1", Name: "dakar", Role: watchlist.NodeVoter, SPKI: "aa"}})
	for _, body := range []command.Body{command.SessionPut{}, command.PasskeyPut{}, command.TokenPut{}, command.WebhookPut{}} {
		kind := command.KindOf(body)
		z.send("u1", z.generate(kind))
	}
}

// setUpHome makes a country with entries, a partner that shares both ways, and an edge post.
func (z *fuzzer) setUpHome() {
	own, mali, post := border(z.t), pair(z.t, "MLI", 1), invite("kidira", z.now+1000)
	own.Border.Recipient = seeded("SEN")
	z.mali = feedtest.New(z.t, fromMali, own.Border.RecipientPublic)
	mali.Card.CountryKeys, mali.Card.Threshold = z.mali.Country.Keys, z.mali.Country.Threshold
	mali.Keys.Feed = toMali
	post.Border, post.Post.Feed = new(own.Border), toPost
	for _, body := range []command.Body{
		own, certify(z.t, 1, "SEN/country/1"), mali,
		command.SharingPut{Policy: policy(sharing.Identity, "MLI")},
		post, joins(post),
		z.makeEntry(0), z.makeEntry(1), z.makeEntry(2), z.generate(command.KindOf(command.ReceivedParts{})),
		command.FeedTick{},
	} {
		z.send("admin", body)
	}
}

const (
	toMali = "SEN/partner/MLI/0123456789abcdef"
	toPost = "SEN/post/kidira/fedcba9876543210"
)

// setUpPost makes an edge post, whose home stands in the partner's place.
func (z *fuzzer) setUpPost() {
	z.mali = feedtest.New(z.t, toPost, recipientKey(z.t, "SEN"))
	z.send("node", z.generate(command.KindOf(command.HomePut{})))
	z.send("node", z.generate(command.KindOf(command.ReceivedParts{})))
}

// makeEntry creates an entry, or changes or ends it.
func (z *fuzzer) makeEntry(n int) command.EntryPut {
	e, err := z.reg.Entry(entryID(n))
	if err != nil {
		put := create(n)
		put.Entry.Issued, put.Entry.ReviewBy = z.now, z.now+1
		put.Entry.ExpiresAt = z.now + pick[int64](z.r, 200, 1e9, 1e10, 1e10)
		put.Entry.Faces = put.Entry.Faces[:n%2]
		put.Entry.ReleasableTo = []watchlist.Country{"MLI"}
		return put
	}
	e = e.Clone()
	switch z.r.IntN(5) {
	case 0:
		e.Names = entry(int(z.last)).Names
	case 1:
		e.Action = pick(z.r, watchlist.ActionLocate, watchlist.ActionArrest, watchlist.ActionRefuse, watchlist.ActionDiscreetCheck)
	case 2:
		e.Status = pick(z.r, watchlist.StatusSuspended, watchlist.StatusActive)
	case 3:
		e.Person = entryID(0)
	default:
		e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "ended"
		e.End.Kind = pick(z.r, "", watchlist.EndExecuted, watchlist.EndLifted, watchlist.EndMistaken)
	}
	return command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: e.Revision}
}

// playCase gives a verdict, or sends an outbox's findings with some dropped, repeated and reordered.
func (z *fuzzer) playCase() {
	if z.r.IntN(3) == 0 {
		f := z.makeVerdict()
		z.send(f.Step.By, z.values.mutate(command.Adjudicate{Findings: []watchlist.Finding{f}}, pick(z.r, 0, 0, 1)))
		return
	}
	batch := command.Adjudicate{Node: "n1", Seq: z.last}
	for range 1 + z.r.IntN(4) {
		f := z.makeKept()
		z.outbox = append(z.outbox, f)
		batch.Findings = append(batch.Findings, pick(z.r, f, pick(z.r, z.outbox...)))
	}
	z.r.Shuffle(len(batch.Findings), func(i, j int) { batch.Findings[i], batch.Findings[j] = batch.Findings[j], batch.Findings[i] })
	z.send("n1", z.values.mutate(batch, pick(z.r, 0, 0, 1, 4)))
}

func (z *fuzzer) makeVerdict() watchlist.Finding {
	f := seen(z.r.IntN(3), pick(z.r, "o1", "s1", "s2"), pick(z.r, watchlist.VerdictConfirmed, watchlist.VerdictConfirmed,
		watchlist.VerdictConfirmed, watchlist.VerdictPossible, watchlist.VerdictNotSamePerson, watchlist.VerdictInconclusive))
	z.now++
	f.Step.ID = fmt.Sprint(z.now)
	f.Encounter.Entry = pick(z.r, f.Encounter.Entry, f.Encounter.Entry, f.Encounter.Entry, feedtest.Person("MLI", 0).ID)
	f.Encounter.By = pick(z.r, "o1", "kidira/o1")
	f.Encounter.Query = watchlist.QueryID(fmt.Sprint(f.Encounter.By, z.last/100))
	if e, err := z.reg.Entry(f.Encounter.Entry); err == nil {
		f.Encounter.Revision = pick(z.r, 1, e.Revision, e.Revision)
	}
	if z.r.IntN(10) == 0 {
		f.SameAs = recall[watchlist.AdjudicationID](z.values)
	}
	return f
}

func (z *fuzzer) makeKept() watchlist.Finding {
	f := z.makeVerdict()
	step := f.Step
	step.Kept, step.At, step.Role = true, z.now, findTestRole(step.By)
	if post, _ := watchlist.SplitAccount(f.Encounter.By); post != "" {
		step.By = post + "/" + step.By
	}
	f.Basis = &watchlist.Basis{InForce: true, Action: watchlist.ActionArrest, Decided: z.r.IntN(2) == 0, Confirmations: z.r.IntN(3)}
	f.Basis.Compared, _ = z.reg.Entry(f.Encounter.Entry)
	switch z.r.IntN(12) {
	case 0, 1, 2, 3:
		f.Step, f.Measure = nil, &watchlist.FollowUp{ID: step.ID, Measure: z.pickMeasure(), By: step.By, At: step.At}
		a, _ := z.reg.Adjudication(watchlist.NewAdjudicationID(f.Encounter.Entry.Origin(), f.Encounter.Query, f.Encounter.Entry))
		f.Measure.Measure, f.Measure.MeasureDetails = drawDetails(z.r, &a, f.Measure.Measure)
	case 4:
		f.IsOtherLead, step.Verdict = true, watchlist.VerdictPossible
	case 5:
		f.Step, f.Search = nil, pick(z.r, nil, &watchlist.ReleaseSearch{At: z.now})
	case 6:
		step.Corrected = true
	}
	return f
}

func (z *fuzzer) pickMeasure() watchlist.Measure {
	return pick(z.r, watchlist.MeasureArrested, watchlist.MeasureHandedOver, watchlist.MeasureReleased, watchlist.MeasureRefused)
}

// generate returns a command of a kind. A kind whose golden samples are refused for the state needs a case in fitSample.
func (z *fuzzer) generate(kind command.Kind) command.Body {
	if kind == command.KindOf(command.Group{}) {
		env := command.New("admin", z.makeEntry(z.r.IntN(8)))
		raw, _ := env.Encode()
		return command.Group{Commands: [][]byte{raw, raw}}
	}
	if len(z.samples[kind]) == 0 {
		z.t.Fatalf("kind %d has no generator: add a golden sample in watchlist/command", kind)
	}
	return z.fitSample(pick(z.r, z.samples[kind]...))
}

// fitSample makes a sample name what the state holds.
func (z *fuzzer) fitSample(sample command.Body) command.Body {
	n := z.r.IntN(8)
	record := recall[watchlist.AdjudicationID](z.values)
	switch c := sample.(type) {
	case command.EntryPut:
		return pick(z.r, c, z.makeEntry(n), z.makeEntry(n))
	case command.EntryBatch:
		c.Items = []command.EntryPut{z.makeEntry(n), z.makeEntry(n + 1)}
		return c
	case command.EntryMerge:
		return command.EntryMerge{Duplicate: entryID(n % 3), Into: entryID(z.r.IntN(3)), Reason: "listed twice"}
	case command.AlertOverridePut:
		if e, err := z.reg.Entry(entryID(n % 3)); err == nil {
			c.Entry, c.IfRevision, c.Step, c.Reason = e.ID, e.Revision, watchlist.OverridePropose, whyFamily
		}
		return c
	case command.FollowUpAdd:
		a, _ := z.reg.Adjudication(record)
		c.Adjudication = record
		c.Measure, c.Details = drawDetails(z.r, &a, z.pickMeasure())
		return c
	case command.Recheck:
		c.Records = []watchlist.AdjudicationID{record}
		return c
	case command.Clear:
		c.Clearance.Adjudication, c.Clearance.Until, c.Clearance.Misused = record, z.now+1000, false
		c.Clearance.Salt, c.Clearance.Marks = seeded("salt"), [][]byte{seeded("mark")}
		return c
	case command.FamilyPropose:
		return command.FamilyPropose{Change: familyAdd("Sagna", "Sanha")}
	case command.FamilyReview:
		return command.FamilyReview{Number: 1, Accept: true, Reason: whyFamily}
	case command.RulesPropose:
		return command.RulesPropose{Rules: watchlist.SearchRules{TargetFPIR: pick(z.r, 0.001, 0.05)}, Reason: whyFamily}
	case command.RulesReview:
		return command.RulesReview{Number: 1, Accept: true, Reason: whyFamily}
	case command.CaseAdd:
		c.ID, c.Step = recall[watchlist.CaseID](z.values), watchlist.CaseStep{ID: fmt.Sprint(z.now), Act: watchlist.CaseNote, Text: "noted"}
		return c
	case command.TheftAdvance:
		c.Case, c.Seed = recall[watchlist.CaseID](z.values), seeded("seed")
		c.Step = pick(z.r, watchlist.TheftCredentials, watchlist.TheftClusterKey, watchlist.TheftFinished)
		return c
	}
	return z.fitFeedSample(z.fitAccessSample(sample))
}

func (z *fuzzer) fitAccessSample(sample command.Body) command.Body {
	session := watchlist.Session{TokenHash: "aa", User: "u1", CreatedAt: z.now, ExpiresAt: z.now + 1e10}
	setup, _ := registry.Cluster.Get(z.reg)
	switch c := sample.(type) {
	case command.SessionPut:
		return command.SessionPut{Session: session}
	case command.PasskeyUse:
		return command.PasskeyUse{ID: c.ID, Counter: uint32(z.last), Session: session}
	case command.TokenPut:
		return command.TokenPut{Hash: seeded("token"), Role: watchlist.NodeVoter, ExpiresAt: z.now + 1e10}
	case command.TokenBurn:
		c.Hash, c.Member.ID = seeded("token"), "n2"
		return c
	case command.WebhookPut:
		c.Webhook.Secret = seeded("secret")
		return c
	case command.AuthorityPut:
		c.Beside, c.Absent = setup.CAKey, []watchlist.NodeID{"n1", "n2"}
		return c
	case command.AuthorityDrop:
		return command.AuthorityDrop{Cert: setup.CACert}
	case command.PostAccountsReport:
		return command.PostAccountsReport{Feed: toPost, Accounts: []watchlist.PostAccount{{ID: "u1", Role: watchlist.RoleSupervisor}}}
	case command.StaffReport:
		c.Feed, c.Heard = toPost, z.now
		c.Held = []watchlist.HeldAccount{{Account: watchlist.PostAccount{ID: "s1", Role: watchlist.RoleOfficer, Staff: true}}}
		return c
	}
	return sample
}

func (z *fuzzer) fitFeedSample(sample command.Body) command.Body {
	own, _ := registry.Border.Get(z.reg)
	edge, _ := registry.EdgeBorder.Get(z.reg)
	switch c := sample.(type) {
	case command.HomePut:
		return command.HomePut{Home: watchlist.Home{
			Feed: toPost, Post: "kidira", Addresses: []string{"home.example:8445"}, SPKI: "a", Key: z.mali.Country.Keys[0],
			TLSCert: []byte{1}, TLSKey: []byte{2}, Recipient: seeded("SEN"),
		}}
	case command.ReceivedParts:
		return z.makeNews()
	case command.PartnerDecide:
		c.Item = feedtest.Person("MLI", z.r.IntN(2)).ID
		c.Decision = pick(z.r, watchlist.DecisionRefuse, watchlist.DecisionAccept, watchlist.DecisionReview)
		return c
	case command.HeadsSeen:
		c.Note = pick(z.r, nil, z.mali.Checkpoint())
		return c
	case command.ReceivedPiece:
		c.Sum, c.Offset = seeded("sum"), 0
		return c
	case command.ReceivedDisclosures:
		c.List, _ = feed.Disclosures{UpTo: 1}.Encode()
		return c
	case command.Disclose:
		c.End = z.r.IntN(4) == 0
		return c
	case command.FeedRekey:
		return command.FeedRekey{Keys: z.makeNextKeys(pick(z.r, toMali, toPost))}
	case command.PartnerRekey:
		announcement, _ := received.AnnounceKeys(pair(z.t, "MLI", 1).Card, pair(z.t, "GMB", 1).Card, nil)
		_, online := noteKey(z.t, "MLI/feed/2"+received.DigestKeys(announcement))
		certificate := z.mali.Certificate(z.last, feed.FeedKey{Key: online, From: 1, To: 9, Until: 2 * start})
		return command.PartnerRekey{Certificate: received.AttachSuccession(certificate, announcement), Keys: z.makeNextKeys(toMali)}
	case command.FeedBodies:
		c.Feed, c.IsNew = pick(z.r, toMali, toPost), z.r.IntN(2) == 0
		return c
	case command.EdgePostLate:
		c.Feed = toPost
		return c
	case command.FeedsLost:
		z.send("node", command.BorderEpoch{IfEpoch: own.Epoch})
	case command.BorderReplace:
		next := border(z.t).Border
		return command.BorderReplace{IfPartners: own.TLSCert, IfPosts: edge.TLSCert, Partners: &next, Posts: pick(z.r, nil, &next)}
	case command.BorderTaken:
		c.TLSCert = own.TLSCert
		return c
	case command.StateRestored:
		return pick(z.r, c, command.StateRestored{})
	case command.PostReturn:
		return z.makeReturn(c)
	}
	return sample
}

// makeReturn has the post return its records, each with one more verdict, and a decision on each topic.
func (z *fuzzer) makeReturn(c command.PostReturn) command.PostReturn {
	z.send("node", command.StateRestored{From: start})
	c.Feed, c.Decisions = toPost, nil
	c.Records, _ = z.reg.Adjudications(watchlist.AdjudicationQuery{Desk: watchlist.Desk{EdgePost: "kidira"}, Limit: 4})
	for i := range c.Records {
		step := *z.makeVerdict().Step
		c.Records[i].Steps, c.Records[i].Status = append(c.Records[i].Steps, step), step.Verdict
	}
	own, foreign := entryID(z.r.IntN(3)), feedtest.Person("MLI", 0).ID
	for _, d := range []watchlist.Decision{
		{Topic: watchlist.TopicClearance, Subject: string(recall[watchlist.AdjudicationID](z.values)), Entry: own},
		{Topic: watchlist.TopicEnding, Subject: string(own), Entry: own, End: watchlist.AlertEnd{Kind: watchlist.EndLifted}},
		{Topic: watchlist.TopicErasure, Subject: string(own), Entry: own},
		{Topic: watchlist.TopicPartner, Subject: string(foreign), Entry: foreign, Kind: watchlist.DecisionRefuse, Reference: "14"},
		{Topic: watchlist.TopicAccount, Subject: "s2"},
	} {
		d.By, d.At, d.Revokes = "admin", z.now, z.r.IntN(2) == 0
		if z.r.IntN(2) == 0 {
			c.Decisions = append(c.Decisions, watchlist.ReturnedDecision{Decision: d})
		}
	}
	return c
}

func (z *fuzzer) makeNextKeys(id string) command.FeedKeys {
	keys := *feedKeys("MLI", 1, 1)
	feeds, _ := registry.Feeds.List(z.reg)
	for _, f := range feeds {
		if string(f.ID) == id {
			keys.Feed, keys.Epoch, keys.Generation = id, f.Epoch, f.Keys.Generation+1
		}
	}
	return keys
}

// makeNews lists one more person at the partner or the home, and returns the parts that bring him here.
func (z *fuzzer) makeNews() command.Body {
	origin := z.mali.ID.Origin()
	z.mali.Put(feedtest.Person(origin, int(z.mali.Size())), sharing.All)
	if origin == "MLI" {
		z.mali.Hit(&watchlist.HitReport{
			ID: "MLI-0192f0c1-0000-8000-8000-000000000003", Revision: z.last, Entry: entryID(1), Verdict: watchlist.VerdictConfirmed,
			Post: "Diboli", At: 5, Officer: "aa", KeepUntil: feedtest.Time + 1e9,
		})
	}
	news := command.ReceivedParts{Origin: origin, Feed: string(z.mali.ID)}
	if all, _ := registry.ReceivedFeeds.List(z.reg); len(all) == 0 || len(all) == 1 && len(all[0].Ratchet) > 0 {
		news.Parts = z.news()
	}
	return news
}
