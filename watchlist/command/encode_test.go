package command_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"

	"github.com/fxamacker/cbor/v2"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

var update = flag.Bool("update", false, "rewrite the golden bytes in testdata")

// samples gives one command of every kind, with every field set.
func samples() map[string]command.Envelope {
	e := sampleEntry()
	member := watchlist.Member{ID: "n1", Name: "node 1", Role: watchlist.NodeVoter, ClusterAddr: "10.0.0.1:7000", APIAddr: "10.0.0.1:8443", SPKI: "ab", JoinedAt: 4}
	bodies := map[string]command.Body{
		"entry_put":   command.EntryPut{Op: command.OpReplace, Entry: e, IfRevision: 3},
		"entry_batch": command.EntryBatch{Batch: "b1", Label: "first import", Items: []command.EntryPut{{Op: command.OpCreate, Entry: e}}},
		"batch_undo":  command.BatchUndo{Batch: "b1", Reason: "wrong file"},
		"user_put": command.UserPut{Create: true, User: watchlist.User{
			ID: "u1", Login: "admin", Role: watchlist.RoleAdministrator, PasswordHash: "$argon2id$x", Disabled: true, Post: "P1", CreatedAt: 5, MustChange: true,
		}},
		"session_put":  command.SessionPut{Session: watchlist.Session{TokenHash: "aa", User: "u1", CreatedAt: 1, ExpiresAt: 2}},
		"session_drop": command.SessionDrop{TokenHash: "aa", User: "u1"},
		"api_key_put": command.APIKeyPut{Key: watchlist.APIKey{
			ID: "k1", SecretHash: "bb", Role: watchlist.RoleOfficer, Label: "gate", Post: "P1", CreatedAt: 1, ExpiresAt: 2, Revoked: true,
		}},
		"member_put":    command.MemberPut{Member: member},
		"member_drop":   command.MemberDrop{ID: "n1"},
		"token_put":     command.TokenPut{Hash: []byte{1, 2, 3}, Role: watchlist.NodeNonvoter, ExpiresAt: 9},
		"token_burn":    command.TokenBurn{Hash: []byte{1, 2, 3}, Member: member},
		"cluster_setup": command.ClusterSetup{ClusterID: "c1", Origin: e.Origin, CACert: []byte("cert"), CAKey: []byte("key")},
		"calibration_put": command.CalibrationPut{
			Version: "c0123456789ab", Model: "m1", File: watchlist.BlobID(strings.Repeat("a", 64)), IfVersion: "cba9876543210", Reason: "measured on more people", Shipped: true,
		},
	}
	bodies["user_put_change"] = command.UserPut{User: watchlist.User{ID: "u1", Login: "awa", Role: watchlist.RoleOfficer, PasswordHash: "$argon2id$x", Revision: 3, DisabledAt: 4}}
	bodies["session_put_guarded"] = command.SessionPut{Session: watchlist.Session{TokenHash: "aa", User: "u1", CreatedAt: 1, ExpiresAt: 2}, Account: 3}
	bodies["api_key_put_revoked"] = command.APIKeyPut{Key: watchlist.APIKey{ID: "k1", SecretHash: "bb", Role: watchlist.RoleOfficer, Label: "gate", Revoked: true, By: "u1", RevokedAt: 5, Templates: true}}
	bodies["report_put"] = command.ReportPut{Batch: "b2", Label: "stolen blanks", Items: []command.ReportItem{{Op: command.OpReplace, IfRevision: 2, Report: watchlist.ReportedDocument{
		ID: "SEN-0192f0c1-0000-7000-8000-000000000002", Origin: e.Origin, Revision: 3, Type: "passport", Number: "A000100", NumberTo: "A000199", Issuer: "SEN",
		Status: watchlist.ReportStolenBlank, Reported: watchlist.PartialDate{Year: 2026, Month: 3, Day: 1}, Expiry: watchlist.PartialDate{Year: 2031},
		Reference: "PV 12", KeepUntil: 9, ReleasableTo: []watchlist.Country{"MLI"}, Specimen: true, Withdrawn: true, WithdrawnReason: "found", CreatedAt: 1, UpdatedAt: 2,
	}}}}
	bodies["family_propose"] = command.FamilyPropose{IfVersion: 4, Change: watchlist.FamilyChange{
		Number: 9, Kind: watchlist.FamilyExtend, Part: watchlist.FamilySurname, Spellings: []string{"Djaloo", "ߖߊߟߏ"}, PerMillion: 7, Family: "Diallo", Change: 3, AllowShared: true,
		Source: "civil register", Justification: "seen on both sides", ProposedBy: "u1", ProposedAt: 1, ProposedIndex: 2, Status: watchlist.FamilyAccepted,
		ReviewedBy: "u2", ReviewedAt: 3, ReviewedIndex: 4, Reason: "attested", Version: 5, WithdrawnBy: 11,
	}}
	bodies["family_review"] = command.FamilyReview{Number: 9, Accept: true, Reason: "attested in two registers", IfVersion: 4}
	bodies["report_undo"] = command.ReportUndo{Batch: "b2", Reason: "wrong file"}
	measured := sampleEntry()
	measured.Faces[0].Quality.Measures = "formulas/1"
	measured.Faces[0].Quality.Components = []watchlist.QualityComponent{{Name: watchlist.ComponentYaw, Value: -12.25, Score: 95}}
	bodies["entry_put_measured"] = command.EntryPut{Op: command.OpFaceAdd, Entry: measured}
	ruled := sampleEntry()
	ruled.Distinct = []watchlist.Distinction{{Entry: "SEN-0192f0c1-0000-7000-8000-000000000002", Reason: "brothers"}}
	ruled.Extensions = []watchlist.Extension{{At: 1, By: "u1", ReviewBy: 2, ExpiresAt: 3, Assessment: "still needed"}}
	bodies["entry_put_ruled"] = command.EntryPut{Op: command.OpPatch, Entry: ruled, IfRevision: 1, Assessment: "still needed"}
	bodies["adjudicate"] = command.Adjudicate{Node: "n1", Seq: 12, Findings: []watchlist.Finding{{
		Encounter: watchlist.Encounter{Query: "q1", Entry: e.ID, Revision: 4, Band: watchlist.BandStrong, CarriedBy: []watchlist.EvidenceKind{watchlist.EvidenceFace}, At: 5, Node: "n1", Post: "P1", By: "u1", Discreet: true},
		Step: &watchlist.VerdictStep{
			ID: "v1", Verdict: watchlist.VerdictConfirmed, Grounds: []watchlist.Ground{watchlist.GroundFace}, Note: "seen", By: "u1", Role: watchlist.RoleOfficer, Post: "P1", At: 6, Kept: true, Late: true,
		},
	}}}
	bodies["clear"] = command.Clear{Clearance: watchlist.Clearance{
		Adjudication: "SEN-0192f0c1-0000-8000-8000-000000000003", Entry: e.ID, Salt: []byte{1, 2}, Marks: [][]byte{{3}, {4}}, Misused: true, Reason: "seen at the desk", By: "u1", At: 7, Until: 8,
	}}
	bodies["heads_seen"] = command.HeadsSeen{Origin: "MLI", Note: []byte("n"), Proof: []byte("p"), With: []watchlist.Country{"GMB"}, Reason: "split_view", Detail: "d", By: "GIN", Other: []byte("o")}
	bodies["feed_cosigned"] = command.FeedCosigned{Feed: "SEN/partner/MLI/0123456789abcdef", Size: 5, Note: []byte("n")}
	bodies["feed_trim"] = command.FeedTrim{Feed: "SEN/partner/MLI/0123456789abcdef", Size: 5}
	bodies["feed_bodies"] = command.FeedBodies{Feed: "SEN/partner/MLI/0123456789abcdef", Version: 2}
	bodies["entry_put_terms"] = command.EntryPut{Op: command.OpPatch, Entry: sampleEntry(), IfRevision: 3, Reason: "levé"}.KeepTermsOnly()
	bodies["entry_put_details"] = command.EntryPut{Op: command.OpCreate, Entry: detailedEntry()}
	bodies["border_replace"] = command.BorderReplace{IfPartners: []byte{1}, IfPosts: []byte{2}}
	bodies["border_taken"] = command.BorderTaken{Partner: "MLI", TLSCert: []byte{1}}
	bodies["partner_rekey"] = command.PartnerRekey{
		Certificate: []byte{1}, Keys: command.FeedKeys{Content: []byte{2}, Wrapped: []byte{3}, Salts: []byte{4}},
	}
	bodies["retired_key_use"] = command.RetiredKeyUse{Partner: "MLI", Address: "192.0.2.1"}
	bodies["home_rekey"] = command.HomeRekey{IfSPKI: "a", SPKI: "b", Key: "c"}
	maps.Copy(bodies, postSamples())
	bodies["sent_put"] = command.SentPut{Versions: []watchlist.SentVersion{
		{Item: "SEN-1", Revision: 1, Sender: "SEN-2", Entry: &watchlist.Entry{Contact: "desk"}, Report: &watchlist.ReportedDocument{Number: "1"}},
	}}
	bodies["partner_decide"] = command.PartnerDecide{Item: "MLI-1", Decision: "refuse", Reference: "14/2027", Version: 7, Record: "SEN-1"}
	bodies["edge_post_phone"] = command.EdgePostUpdate{Name: "kidira", Phone: "+221 33 000 00 00"}
	bodies["feed_tick_contacts"] = command.FeedTick{Contacts: &[]watchlist.PostContact{{
		Feed: "SEN/post/kidira/0123456789abcdef", At: 9, Epoch: 1, Size: 4, Held: 3, CurrentAt: 8, StateMark: 7, ClockAhead: -2,
		State: watchlist.PostState{Release: "1.2.0", Model: "m", Calibration: "c", Disk: "ok", DiskFreePercent: 40, Unsent: 1},
	}}}
	bodies["feed_tick_addresses"] = command.FeedTick{Contacts: &[]watchlist.PostContact{{
		Feed: "SEN/post/kidira/0123456789abcdef", At: 9, HomeAddresses: "1z141z3.k2",
	}}}
	bodies["edge_post_late"] = command.EdgePostLate{Feed: "SEN/post/kidira/0123456789abcdef", Findings: 2}
	bodies["follow_up_add"] = command.FollowUpAdd{
		Adjudication: "SEN-0192f0c1-6666-8abc-8def-0123456789ab", Measure: watchlist.MeasureHandedOver,
	}
	bodies["theft_report"] = command.TheftReport{Machine: "kidira", IsPost: true, Since: 1798416000000}
	bodies["theft_advance"] = command.TheftAdvance{Case: "I-2026-0001", Step: watchlist.TheftCredentials, Seed: []byte{1}}
	bodies["backups_put"] = command.BackupsPut{State: command.BackupState{
		Prefixes: []string{"SEN-0123abcd-"}, Recipient: "age1", Asked: 2, Times: []int64{1798416000000}, Failure: "dakar-1: no room",
		Last: command.BackupFile{
			Name: "SEN-0123abcd-20261228T000000Z.vigie", Node: "n1", Taken: 1798416000000, Recipients: []string{"age1"},
		},
	}}
	bodies["clock_reset"] = command.ClockReset{To: 1798416000000}
	bodies["recheck"] = command.Recheck{Records: []watchlist.AdjudicationID{"SEN-0192f0c1-6666-8abc-8def-0123456789ab"}}
	bodies["reencode"] = command.Reencode{Model: "a+b", Items: []command.ReencodeEntry{{
		Entry: e.ID, Faces: []command.ReencodeFace{{ID: "f1", Photo: e.Faces[0].Photo, IfModel: "a", Values: []byte{1, 2, 3, 4}}},
	}}}
	bodies["session_touch"] = command.SessionTouch{TokenHash: "aa", At: 7}
	bodies["settings_put"] = command.SettingsPut{
		Values: map[string]watchlist.Setting{"retention.ended": {Value: "1y", Original: "30d"}}, FileOf: "n1",
	}
	bodies["two_factors_put"] = command.TwoFactorsPut{Node: "n1", Roles: []watchlist.Role{watchlist.RoleAdministrator}}
	bodies["staff_report"] = command.StaffReport{Feed: "f", Heard: 5, Held: []watchlist.HeldAccount{{
		Account: watchlist.PostAccount{ID: "u1", Staff: true, Renewed: true}, PasswordHash: "h", IssuedAt: 3, LastSignInAt: 4,
	}}}
	bodies["home_staff"] = command.HomeStaff{
		Staff:   []watchlist.User{{ID: "u1", Posting: watchlist.Posting{IssuedAt: 3, FromHome: true}}},
		Unknown: []watchlist.UserID{"u2"}, Orders: []watchlist.PostAccount{{ID: "u1", Decides: true}}, Version: 5,
	}
	bodies["stop_lift"] = command.StopLift{User: "u2"}
	bodies["alert_override_put"] = command.AlertOverridePut{
		Entry: e.ID, IfRevision: 4, Step: watchlist.OverridePropose, Reason: "expected this week", NameAlerts: 2.5,
	}
	bodies["photos_back"] = command.PhotosBack{Feed: "SEN/partner/MLI/0123456789abcdef", Photos: []command.PhotoBack{{Entry: e.ID, Photo: e.Faces[0].Photo}}}
	bodies["take_back_photos"] = command.TakeBack{Feed: "SEN/partner/MLI/0123456789abcdef", Size: 5, Photos: true}
	bodies["feed_resume"] = command.FeedResume{To: "MLI"}
	bodies["logs_lost"] = command.LogsLost{Logs: []command.FormerLog{{Node: "n1", Name: "dakar", Until: 2, Backup: 1}}}
	bodies["state_restored"] = command.StateRestored{Rollback: &command.Rollback{
		Feed: "f", IfEpoch: 1, Epoch: 2, Forks: []command.FeedFork{{Feed: "f", Size: 3, Root: []byte{4}}},
	}}
	bodies["restore_confirm"] = command.RestoreConfirm{Post: "kidira"}
	bodies["state_restored_from"] = command.StateRestored{From: 5}
	bodies["state_restored_holding"] = command.StateRestored{From: 5, HoldsAccess: true}
	bodies["restore_confirm_access"] = command.RestoreConfirm{Access: true}
	bodies["restore_confirm_clearances"] = command.RestoreConfirm{Clearances: true}
	const record = "SEN-0192f0c1-0000-8000-8000-000000000003"
	decided := watchlist.Decision{Topic: watchlist.TopicClearance, Subject: record, Entry: e.ID, By: "u1", At: 6, Revokes: true}
	gap := watchlist.HistoryGap{From: 1, Until: 2, State: watchlist.GapReturned, Post: "kidira"}
	gap.Suspended.Steps = 3
	bodies["post_return"] = command.PostReturn{
		Feed: "f", Records: []watchlist.Adjudication{{ID: record, Gap: gap}}, Decisions: []watchlist.ReturnedDecision{{Decision: decided}},
		IsLast: true, Clearances: &[]uint32{7},
	}
	bodies["home_notes_journal"] = command.HomeNotes{Put: []watchlist.PostNote{
		{Decision: &decided},
		{Unconfirmed: &watchlist.Clearance{Entry: e.ID, Unconfirmed: true}},
		{Terms: &watchlist.PostTerms{RestoredTo: 8}},
	}}
	bodies["feeds_lost"] = command.FeedsLost{}
	bodies["take_back"] = command.TakeBack{
		Feed: "SEN/partner/MLI/0123456789abcdef", Entries: []command.ReturnedEntry{{Entry: e, Groups: 3}}, Ended: []watchlist.EntryID{e.ID}, Unclear: 4, Size: 5,
		Reports: []watchlist.ReportedDocument{{ID: "SEN-0192f0c1-0000-7000-8000-000000000002", Origin: e.Origin, Revision: 3, Type: "passport", Number: "A000100", Issuer: "SEN", Status: watchlist.ReportStolenBlank, KeepUntil: 9}},
		Hits:    []watchlist.HitReport{{ID: "SEN-0192f0c1-0000-8000-8000-000000000003", To: "MLI", Revision: 1, Entry: "MLI-0192f0c1-0000-7000-8000-000000000001", Verdict: watchlist.VerdictConfirmed, At: 6, Officer: "aa", CreatedAt: 7, KeepUntil: 8}},
	}
	bodies["acknowledge"] = command.Acknowledge{Report: "MLI-0192f0c1-0000-8000-8000-000000000003"}
	tally := watchlist.Tally{Month: "2026-12", Post: "P1", Searches: 9, Leads: 8, Possible: 1, Confirmed: 2, NotSamePerson: 3, Inconclusive: 4, Within: []uint64{5, 6}}
	bodies["checkpoint"] = command.Checkpoint{Anew: true, Tallies: []watchlist.Tally{tally}, Checkpoint: watchlist.AuditCheckpoint{
		Node: "n1", Number: 2, First: 3, Last: 4, Head: []byte{5}, Root: []byte{6}, Until: 7, At: 8,
	}}
	step := watchlist.CaseStep{ID: "s1", Act: watchlist.CaseAnswered, Text: "sent", By: "u1", At: 9, Reply: watchlist.ReplyRestricted, Due: 10, Entries: []watchlist.EntryID{e.ID}}
	bodies["case_open"] = command.CaseOpen{Case: watchlist.Case{
		ID: "D-2026-0001", Kind: watchlist.CaseAccess, Title: "by letter", KnownAt: 1, Due: 2, MetAt: 3, ClosedAt: 4, Steps: []watchlist.CaseStep{step}, Watch: "w", ChangedAt: 5,
		Claimant: &watchlist.Claimant{Names: e.Names, Birth: e.Births[0], Documents: e.Documents, Contact: "BP 1", Proof: "passport shown"},
	}}
	linked := sampleEntry()
	linked.Objects = []watchlist.Object{{Kind: watchlist.ObjectBoat, Value: "Specimen"}}
	bodies["entry_put_objects"] = command.EntryPut{Op: command.OpCreate, Entry: linked}
	bodies["case_add"] = command.CaseAdd{ID: "D-2026-0001", Step: step}
	bodies["canary_put"] = command.CanaryPut{Drop: true, Canary: watchlist.Canary{Entry: e.ID, Reason: "nobody", By: "u1", At: 6}}
	hook := watchlist.Webhook{Name: "command-room", URL: "https://203.0.113.7/vigie", Secret: []byte{1}, Certificates: "c", By: "u1", At: 7, Index: 8, Place: 9, TakenAt: 10, Fault: "refused"}
	bodies["webhook_put"] = command.WebhookPut{Webhook: hook}
	bodies["webhook_drop"] = command.WebhookDrop{Name: hook.Name}
	bodies["webhooks_taken"] = command.WebhooksTaken{Webhooks: []command.WebhookTaken{{Name: hook.Name, Index: 8, Place: 9, Fault: "refused"}}}
	aside := []watchlist.WebhookMessage{{Record: "SEN-x", Index: 7, Place: 1, ChangedAt: 2, Fault: "status_400"}}
	bodies["webhooks_taken_aside"] = command.WebhooksTaken{
		Webhooks: []command.WebhookTaken{{Name: hook.Name, Index: 8, Refusals: &command.WebhookRefusals{SetAside: aside, Settled: aside}}},
	}
	bodies["troubles_put"] = command.TroublesPut{Drop: []string{"t0"}, Put: []watchlist.Trouble{{
		ID: "t1", Code: "node_silent", Subject: "dakar", Node: "n1", Level: "danger", Title: "dakar ne répond pas", Remedy: "Vérifiez.",
		BegunAt: 1, EndedAt: 2, ToldOfBegin: []string{"chef@police.example"}, ToldOfEnd: []string{"webhook room"},
	}}}
	bodies["webhook_clear"] = command.WebhookClear{Name: hook.Name}
	bodies["rules_propose"] = command.RulesPropose{Rules: watchlist.SearchRules{TargetFPIR: 0.02, MinorsFPIR: 0.001}, Reason: "few lanes"}
	bodies["rules_review"] = command.RulesReview{Number: 3, Accept: true, Reason: "agreed"}
	bodies["reader_put"] = command.LevelPut{Version: 1}
	bodies["user_put_provider"] = command.UserPut{User: watchlist.User{ID: "u1", Login: "awa", Role: watchlist.RoleOfficer, Provider: "https://id.example", Authority: "DPAF", ProvedAt: 7}}
	bodies["passkey_put"] = command.PasskeyPut{User: "u1", Passkey: watchlist.Passkey{
		ID: []byte{1}, PublicKey: []byte{2}, Name: "tablet", Counter: 3, Synced: true, Transports: []string{"usb"}, Model: []byte{4}, CreatedAt: 5, UsedAt: 6,
	}}
	bodies["key_switch"] = command.KeySwitch{CAKey: []byte{1}, Holders: []watchlist.NodeID{"n1", "n2"}}
	bodies["key_switch_replaces"] = command.KeySwitch{CAKey: []byte{1}, Holders: []watchlist.NodeID{"n1", "n2"}, Replaces: []byte{2}}
	bodies["member_keys"] = command.MemberKeys{ID: "n1", SPKI: "aa", NextSPKI: "bb", Trusts: "cc", Issuer: "dd"}
	bodies["authority_put"] = command.AuthorityPut{Cert: []byte{1}, Key: []byte{2}, Beside: []byte{3}, Absent: []watchlist.NodeID{"n2"}}
	bodies["authority_drop"] = command.AuthorityDrop{Cert: []byte{1}}
	bodies["passkey_drop"] = command.PasskeyDrop{User: "u1", ID: []byte{1}}
	bodies["passkey_use"] = command.PasskeyUse{ID: []byte{1}, Counter: 4, Account: 9, Session: watchlist.Session{TokenHash: "aa", User: "u1", CreatedAt: 1, ExpiresAt: 2}}
	partnerSamples(bodies)
	receivedSamples(bodies)
	lifecycleSamples(bodies)
	out := map[string]command.Envelope{}
	for name, b := range bodies {
		env := command.New("u1", b)
		env.Time, env.IdemKey, env.IdemHash = 1_700_000_000_000, "key-1", []byte{7, 8}
		out[name] = env
	}
	return out
}

func sampleEntry() watchlist.Entry {
	tpl := make([]float32, 128)
	for i := range tpl {
		tpl[i] = float32(i) / 1024
	}
	return watchlist.Entry{
		ID:     "SEN-0192f0c1-0000-7000-8000-000000000001",
		Origin: watchlist.Origin{Country: "SEN", Authority: "DPAF"}, Category: watchlist.CategorySmuggler,
		Action: watchlist.ActionArrest, Status: watchlist.StatusActive, Revision: 4,
		Names:         []watchlist.Name{{Kind: watchlist.NamePrimary, Script: watchlist.ScriptLatin, Full: "Specimen Un", Surname: "Un", Given: "Specimen"}},
		Births:        []watchlist.Birth{{From: watchlist.PartialDate{Year: 1980}, To: watchlist.PartialDate{Year: 1984, Month: 5, Day: 2}, Place: "Dakar"}},
		Sex:           watchlist.SexMale,
		Nationalities: []watchlist.Country{"SEN"},
		Documents:     []watchlist.Document{{Type: "passport", Number: "A1", Issuer: "SEN", Expiry: watchlist.PartialDate{Year: 2030, Month: 1, Day: 1}, Status: watchlist.DocumentStolen}},
		Faces: []watchlist.Face{{
			ID: "f1", Template: watchlist.EncodeTemplate(tpl), Model: "m1", Photo: watchlist.BlobID(strings.Repeat("a", 64)), AddedAt: 3,
			Quality: watchlist.FaceQuality{InterEye: 61.25, Sharpness: 120.1, Dark: 0.01, Bright: 0.5, Flags: []string{"low_resolution"}},
		}},
		Facts: "facts", Assessments: "opinion", LegalBasis: "law", Offence: "offence", CaseReference: "case",
		Issued: 1, ReviewBy: 2, ExpiresAt: 3, ReleasableTo: []watchlist.Country{"MLI"}, Caveats: []string{"armed"},
		Specimen: true, CreatedAt: 1, UpdatedAt: 2, WithdrawnReason: "none",
	}
}

func TestGoldenBytes(t *testing.T) {
	kinds := map[command.Kind]bool{}
	for name, env := range samples() {
		kinds[env.Kind] = true
		// A golden file names the level of the release that wrote it, which may be one that is only replayed now.
		if written, err := command.Decode(readGolden(name)); err == nil && written.MinLevel < command.OldestLevel {
			if env.MinLevel > command.OldestLevel {
				t.Errorf("%s is of level %d, and now needs %d", name, written.MinLevel, env.MinLevel)
			}
			env.MinLevel = written.MinLevel
		}
		got, err := env.Encode()
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		checkGolden(t, name, got)
		early := env
		early.Time, early.Body = 1, nil // only the time is written anew
		if again, err := early.EncodeAt(env.Time); err != nil || !bytes.Equal(again, got) {
			t.Errorf("%s stamped later has other bytes, or %v", name, err)
		}
		back, err := command.Decode(got)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if d := cmp.Diff(env, back); d != "" {
			t.Errorf("%s changed on the way (-want +got):\n%s", name, d)
		}
	}
	for k := range command.Kind(255) {
		_, err := command.Decode(envelope(t, map[int]any{1: 1, 2: 1, 3: int(k), 4: 0, 5: "a", 8: []byte{0xff}}))
		if known := !errors.Is(err, command.ErrUnknown); known && !kinds[k] && k != command.KindOf(command.Group{}) {
			t.Errorf("kind %d has no golden bytes", k)
		}
	}
}

func TestGoldenResult(t *testing.T) {
	r := command.Result{
		Index: 9, Code: command.Invalid, Entry: "SEN-x", Revision: 2, Replayed: true, More: true,
		Fields: watchlist.ValidationError{{Pointer: "/names", Code: "required", Detail: "d"}},
		Items:  []command.Result{{Index: 9, Code: command.OK, Entry: "SEN-y", Revision: 1}},
	}
	got, err := r.Encode()
	if err != nil {
		t.Fatal(err)
	}
	checkGolden(t, "result", got)
	back, err := command.DecodeResult(got)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(r, back, cmpopts.EquateEmpty()); d != "" {
		t.Error(d)
	}
}

// checkGolden compares with testdata/NAME.hex: 32 bytes a line.
// readGolden returns the bytes of a golden file, or none.
func readGolden(name string) []byte {
	text, _ := os.ReadFile(filepath.Join("testdata", name+".hex"))
	b, _ := hex.DecodeString(strings.Join(strings.Fields(string(text)), ""))
	return b
}

func checkGolden(t *testing.T, name string, got []byte) {
	t.Helper()
	path := filepath.Join("testdata", name+".hex")
	if *update {
		var buf strings.Builder
		for i := 0; i < len(got); i += 32 {
			fmt.Fprintln(&buf, hex.EncodeToString(got[i:min(i+32, len(got))]))
		}
		if err := os.WriteFile(path, []byte(buf.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want := readGolden(name); !bytes.Equal(got, want) {
		t.Errorf("%s: the bytes of this command changed; a node of another release could not read them.\n got %x\nwant %x", name, got, want)
	}
}

// envelope encodes any map as an envelope would be, without Encode's checks.
func envelope(t *testing.T, m map[int]any) []byte {
	t.Helper()
	b, err := cbor.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestDecodeRefusals(t *testing.T) {
	body := []byte{0xa1, 1, 0x62, 'n', '1'} // MemberDrop{ID: "n1"}
	with := func(k int, v any) map[int]any {
		m := map[int]any{1: 1, 2: 1, 3: int(command.KindOf(command.MemberDrop{})), 4: 0, 5: "a", 8: body}
		m[k] = v
		return m
	}
	if _, err := command.Decode(envelope(t, with(4, 1))); err != nil {
		t.Fatalf("the plain command is refused: %v", err)
	}
	nested := append(bytes.Repeat([]byte{0x81}, 40), 0x01)
	many := append([]byte{0xa3, 1, 0x61, 'b', 2, 0x60, 3, 0x9a, 0, 1, 0, 0}, bytes.Repeat([]byte{0xa0}, 1<<16)...)
	cases := map[string]struct {
		in      []byte
		unknown bool
	}{
		"unknown kind":      {envelope(t, with(3, 200)), true},
		"newer reader":      {envelope(t, with(2, int(command.Level)+1)), true},
		"unknown field":     {envelope(t, with(99, 1)), false},
		"unknown in body":   {envelope(t, with(8, []byte{0xa1, 9, 1})), false},
		"double key":        {envelope(t, with(8, []byte{0xa2, 1, 0x61, 'a', 1, 0x61, 'b'})), false},
		"indefinite length": {envelope(t, with(8, []byte{0xbf, 1, 0x61, 'a', 0xff})), false},
		"tag":               {envelope(t, with(8, []byte{0xa1, 1, 0xc1, 1})), false},
		"bad UTF-8":         {envelope(t, with(8, []byte{0xa1, 1, 0x61, 0xff})), false},
		"trailing in body":  {envelope(t, with(8, append(bytes.Clone(body), 0))), false},
		"trailing":          {append(envelope(t, with(4, 1)), 0), false},
		"too deep":          {envelope(t, with(8, nested)), false},
		"too many": {envelope(t,
			map[int]any{1: 1, 2: 1, 3: int(command.KindOf(command.EntryBatch{})), 4: 0, 5: "a", 8: many[:60000]}), false},
		"unknown operation": {envelope(t,
			map[int]any{1: 1, 2: 1, 3: int(command.KindOf(command.EntryPut{})), 4: 0, 5: "a", 8: []byte{0xa1, 1, 0x61, 'z'}}), true},
		"empty body": {envelope(t, with(8, []byte{})), false},
		"empty":      {nil, false},
		"NaN":        {envelope(t, with(4, float32(1.5))), false},
	}
	for name, c := range cases {
		_, err := command.Decode(c.in)
		if err == nil || errors.Is(err, command.ErrUnknown) != c.unknown {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestEncodeLimits(t *testing.T) {
	e := sampleEntry()
	e.Facts = strings.Repeat("x", command.MaxEncoded)
	big := command.New("u1", command.EntryPut{Op: command.OpCreate, Entry: e})
	if _, err := big.Encode(); !errors.Is(err, watchlist.ErrTooLarge) {
		t.Errorf("large entry: %v", err)
	}
	if _, err := command.Decode(make([]byte, command.MaxEncoded+1)); !errors.Is(err, watchlist.ErrTooLarge) {
		t.Errorf("large input: %v", err)
	}
	many := command.New("u1", command.EntryBatch{Items: make([]command.EntryPut, command.MaxItems+1)})
	if _, err := many.Encode(); !errors.Is(err, watchlist.ErrTooLarge) {
		t.Errorf("many items: %v", err)
	}
	odd := command.New("u1", command.EntryPut{Op: "merge", Entry: sampleEntry()})
	if _, err := odd.Encode(); !errors.Is(err, command.ErrUnknown) {
		t.Errorf("unknown operation: %v", err)
	}
	if _, err := (&command.Envelope{}).Encode(); err == nil {
		t.Error("a command without a body was encoded")
	}
}

// TestErrorsTellNothing plants a name where decoding fails.
func TestErrorsTellNothing(t *testing.T) {
	const planted = "Planted Name"
	raw, err := cbor.Marshal(map[int]any{1: planted, 2: planted})
	if err != nil {
		t.Fatal(err)
	}
	for k := command.KindOf(command.EntryPut{}); k <= command.KindOf(command.PasskeyUse{}); k++ {
		_, err := command.Decode(envelope(t, map[int]any{1: 1, 2: 1, 3: int(k), 4: 0, 5: "a", 8: raw}))
		if err != nil && strings.Contains(err.Error(), "Planted") {
			t.Errorf("kind %d: the error quotes the input: %v", k, err)
		}
	}
	var s struct {
		Known string `cbor:"known"`
	}
	b, err := cbor.Marshal(map[string]string{planted: "x"})
	if err != nil {
		t.Fatal(err)
	}
	if err := command.Unmarshal(b, &s); err == nil || strings.Contains(err.Error(), "Planted") {
		t.Errorf("unknown field: %v", err)
	}
}

func FuzzDecode(f *testing.F) {
	for _, env := range samples() {
		b, err := env.Encode()
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		env, err := command.Decode(b)
		if err != nil {
			return
		}
		canonical, err := env.Encode()
		if errors.Is(err, watchlist.ErrTooLarge) {
			return
		}
		if err != nil {
			t.Fatalf("decoded but does not encode: %v", err)
		}
		again, err := command.Decode(canonical)
		if err != nil {
			t.Fatalf("own bytes do not decode: %v", err)
		}
		second, err := again.Encode()
		if err != nil || !bytes.Equal(canonical, second) {
			t.Fatalf("encoding is not stable: %v", err)
		}
	})
}

func detailedEntry() watchlist.Entry {
	e := sampleEntry()
	e.Parents = watchlist.Parents{Father: "Specimen Père", Mother: "Specimen Mère"}
	e.Warnings, e.Contact = []watchlist.SafetyWarning{watchlist.WarningArmed}, "DPAF, 800 00 00"
	return e
}
