package registry

import (
	"bytes"
	"encoding/binary"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

var errUnknownBucket = errors.New("no record of this bucket is known")

// decoder reads a record as what its bucket holds, and returns the key that the record belongs under.
type decoder func(bucket, Record) (key []byte, err error)

// keyedBy returns the decoder of a bucket whose keys follow from its values.
func keyedBy[T any](key func(T) []byte) decoder {
	return func(b bucket, r Record) ([]byte, error) {
		x, err := decodeAs[T](b, r)
		return key(x), err
	}
}

func numberKey(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

var decoders = map[string]decoder{
	bucketEntries.name:       keyedBy(func(x watchlist.Entry) []byte { return []byte(x.ID) }),
	bucketSessions.name:      keyedBy(func(x watchlist.Session) []byte { return []byte(x.TokenHash) }),
	bucketAPIKeys.name:       keyedBy(func(x watchlist.APIKey) []byte { return []byte(x.ID) }),
	bucketMembers.name:       keyedBy(func(x watchlist.Member) []byte { return []byte(x.ID) }),
	bucketTokens.name:        keyedBy(func(x command.TokenPut) []byte { return x.Hash }),
	bucketReports.name:       keyedBy(func(x watchlist.ReportedDocument) []byte { return []byte(x.ID) }),
	bucketCalibrations.name:  keyedBy(func(x watchlist.CalibrationDecision) []byte { return numberKey(x.Number) }),
	bucketFamilies.name:      keyedBy(func(x watchlist.FamilyChange) []byte { return numberKey(x.Number) }),
	bucketSearchRules.name:   keyedBy(func(x watchlist.RuleChange) []byte { return numberKey(x.Number) }),
	bucketBatches.name:       keyedBy(func(x watchlist.Batch) []byte { return []byte(x.ID) }),
	bucketErasures.name:      keyedBy(func(x watchlist.Erasure) []byte { return []byte(x.Record) }),
	bucketPasskeys.name:      keyedBy(func(x keyring) []byte { return []byte(x.User) }),
	bucketEntryChanges.name:  keyedBy(func(x watchlist.EntryChange) []byte { return ExhibitKey(x.Entry, x.Revision) }),
	bucketDisclosures.name:   keyedBy(func(x Disclosure) []byte { return x.key() }),
	bucketDisclosed.name:     keyedBy(func(x Disclosed) []byte { return []byte(x.Entry) }),
	bucketReceived.name:      keyedBy(func(x Received) []byte { return []byte(x.Origin) }),
	bucketReturned.name:      keyedBy(func(x Returned) []byte { return []byte(x.Entry) }),
	bucketAdjudications.name: keyedBy(func(x watchlist.Adjudication) []byte { return adjudicationKey(x.Index, x.Place) }),
	bucketSentOn.name:        keyedBy(func(x sentOn) []byte { return []byte(x.Node) }),
	bucketHitReports.name:    keyedBy(func(x watchlist.HitReport) []byte { return []byte(x.ID) }),
	bucketClearances.name:    keyedBy(func(x watchlist.Clearance) []byte { return ClearanceKey(x.Entry, x.Adjudication) }),
	bucketCheckpoints.name:   keyedBy(func(x watchlist.AuditCheckpoint) []byte { return checkpointKey(x.Node, x.Number) }),
	bucketTallies.name:       keyedBy(func(x watchlist.Tally) []byte { return tallyKey(x.Month, x.Post) }),
	bucketCases.name:         keyedBy(func(x watchlist.Case) []byte { return []byte(x.ID) }),
	bucketCanaries.name:      keyedBy(func(x watchlist.Canary) []byte { return []byte(x.Entry) }),
	bucketWebhooks.name:      keyedBy(func(x watchlist.Webhook) []byte { return []byte(x.Name) }),
	bucketExhibits.name:      keyedBy(func(x watchlist.Exhibit) []byte { return ExhibitKey(x.ID, x.Revision) }),
	bucketSharing.name:       keyedBy(func(x SharingDecision) []byte { return numberKey(x.Policy.Version) }),
	bucketPartners.name:      keyedBy(func(x watchlist.Partner) []byte { return []byte(x.Card.Country) }),
	bucketFeeds.name:         keyedBy(func(x Feed) []byte { return x.key() }),
	bucketFeedTrims.name:     keyedBy(func(x FeedTrim) []byte { return (&Feed{ID: x.Feed}).key() }),
	bucketBorder.name:        keyedBy(func(watchlist.Border) []byte { return keyBorder }),
	bucketEndNotes.name:      keyedBy(func(x endNote) []byte { return []byte(x.Entry) }),
	bucketNodePosts.name:     keyedBy(func(x NodePosts) []byte { return []byte(x.Node) }),
	bucketArrests.name:       keyedBy(func(x watchlist.Arrest) []byte { return arrestKey(x.Entry, x.Record) }),
	bucketRuledOut.name:      keyedBy(func(x lifecycle.RuledOut) []byte { return []byte(x.Record) }),
	bucketDigestKey.name:     keyedBy(func([]byte) []byte { return keyDigestKey }),
	bucketTakenOff.name:      keyedBy(func(x watchlist.TakenOff) []byte { return []byte(x.Entry) }),
	bucketListSources.name:   keyedBy(listSourceKey),
	bucketMergedParts.name:   keyedBy(func(x watchlist.MergedPart) []byte { return mergedPartKey(x.Into, x.Entry.ID) }),
	bucketCluster.name:       decodeCluster,
	bucketEdge.name:          decodeEdge,
	bucketHeads.name:         decodeHeads,

	bucketPartnerDecisions.name: keyedBy(func(x watchlist.PartnerDecision) []byte { return []byte(x.Item) }),
	bucketScreenedCopies.name:   keyedBy(func(x watchlist.ScreenedCopy) []byte { return []byte(x.ID) }),
	bucketSentVersions.name:     keyedBy(sentKey),
	bucketUnsentReports.name:    keyedBy(func(x watchlist.UnsentReport) []byte { return []byte(x.Report.ID) }),
	bucketPartnerStates.name:    keyedBy(func(x watchlist.PartnerState) []byte { return []byte(x.Country) }),
	bucketPostTerms.name:        keyedBy(func(watchlist.PostTerms) []byte { return postTermsKey }),

	bucketHolds.name:             keyedBy(func(x watchlist.Hold) []byte { return holdKey(x.Person, x.Record) }),
	bucketJournal.name:           keyedBy(func(x watchlist.Decision) []byte { return []byte(x.Key()) }),
	bucketReturnedDecisions.name: keyedBy(ReturnedKey),
}

// decode is the decoder of every bucket. Where a value does not tell its key, it checks the form of both.
func (in *inspector) decode(b bucket, r Record) (key []byte, err error) {
	if decode, ok := decoders[b.name]; ok {
		return decode(b, r)
	}
	wellFormed := true
	switch b.name {
	case bucketUsers.name:
		x, err := decodeAs[watchlist.User](b, r)
		in.owned.Add(Record{Bucket: bucketLogins.name, Key: []byte(x.LoginKey()), Value: []byte(x.ID)})
		return []byte(x.ID), err
	case bucketUndo.name:
		x, err := decodeAs[Undo](b, r)
		return ownUndoKey(r.Key, x.id()), err
	case bucketReportUndo.name:
		x, err := decodeAs[ReportUndo](b, r)
		return ownUndoKey(r.Key, x.Report), err
	case bucketExpiry.name:
		x, err := decodeAs[Due](b, r)
		return r.Key, errors.Join(err, x.setKey(r.Key))
	case bucketReceivedLeaves.name:
		x, err := decodeAs[feed.Item](b, r)
		if x.Leaf == nil {
			return nil, errors.Join(err, errors.New("no leaf"))
		}
		return receivedLeafKey(x.Leaf.Kind, x.Leaf.Record), err
	case bucketIdem.name:
		_, err = decodeAs[Idem](b, r)
	case bucketAdjudicationIDs.name:
		wellFormed = len(r.Value) == 12
	case bucketFeedLeaves.name:
		_, err = decodeAs[feed.Kept](b, r)
		wellFormed = len(r.Key) == 16
	case bucketFeedRecords.name:
		wellFormed = len(r.Value) == 8 && len(r.Key) >= 9
	case bucketReceivedRecords.name:
		_, err = decodeAs[[]ReceivedRecord](b, r)
		wellFormed = receivedKeyValid(r.Key)
	case bucketReceivedTable.name:
		wellFormed = receivedKeyValid(r.Key) && len(r.Value) == ReceivedChunk
	case bucketReceivedPieces.name:
		wellFormed = receivedKeyValid(r.Key)
	default:
		return nil, errUnknownBucket
	}
	if err == nil && !wellFormed {
		err = errors.New("malformed record")
	}
	return r.Key, err
}

func decodeCluster(b bucket, r Record) (key []byte, err error) {
	switch {
	case bytes.Equal(r.Key, keySetup):
		_, err = decodeAs[command.ClusterSetup](b, r)
	case bytes.Equal(r.Key, keyFaces):
		_, err = decodeAs[watchlist.FaceSearch](b, r)
	case bytes.Equal(r.Key, keyTwoFactors):
		_, err = decodeAs[[]command.TwoFactorsPut](b, r)
	case bytes.Equal(r.Key, keyFormerLogs):
		_, err = decodeAs[[]command.FormerLog](b, r)
	case bytes.Equal(r.Key, keyRestoration):
		_, err = decodeAs[Restoration](b, r)
	case bytes.Equal(r.Key, keyReader):
		_, err = decodeAs[uint16](b, r)
	case !bytes.Equal(r.Key, keyClock) || len(r.Value) != 8:
		err = errors.New("unknown record")
	}
	return r.Key, err
}

// ownUndoKey is the key that a record of bucket undo belongs under.
func ownUndoKey[ID ~string](key []byte, id ID) []byte {
	batch, _, err := splitUndoKey(key)
	if err != nil {
		return nil
	}
	return undoKey(watchlist.BatchID(batch), id)
}
