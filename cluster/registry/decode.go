package registry

import (
	"bytes"
	"encoding/binary"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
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

// decoders check the buckets that are no tables.
var decoders = map[string]decoder{
	bucketEntries.name:       keyedBy(func(x watchlist.Entry) []byte { return []byte(x.ID) }),
	bucketReports.name:       keyedBy(func(x watchlist.ReportedDocument) []byte { return []byte(x.ID) }),
	bucketPasskeys.name:      keyedBy(func(x keyring) []byte { return []byte(x.User) }),
	bucketEntryChanges.name:  keyedBy(func(x watchlist.EntryChange) []byte { return ExhibitKey(x.Entry, x.Revision) }),
	bucketAdjudications.name: keyedBy(func(x watchlist.Adjudication) []byte { return adjudicationKey(x.Index, x.Place) }),
	bucketSentOn.name:        keyedBy(func(x sentOn) []byte { return []byte(x.Node) }),
	bucketFeedTrims.name:     keyedBy(func(x FeedTrim) []byte { return (&Feed{ID: x.Feed}).key() }),
	bucketBorder.name:        keyedBy(func(watchlist.Border) []byte { return Border.key }),
	bucketEndNotes.name:      keyedBy(func(x endNote) []byte { return []byte(x.Entry) }),
	bucketDigestKey.name:     keyedBy(func([]byte) []byte { return DigestKey.key }),
	bucketCluster.name:       decodeCluster,
	bucketEdge.name:          decodeEdge,
	bucketHeads.name:         decodeHeads,
	bucketPostTerms.name:     keyedBy(func(watchlist.PostTerms) []byte { return postTermsKey }),
}

// decode is the decoder of every bucket. Where a value does not tell its key, it checks the form of both.
func (in *inspector) decode(b bucket, r Record) (key []byte, err error) {
	if table, ok := named()[b.name].(keyedBucket); ok && b != Users.bucket {
		return table.decode(r)
	}
	if decode, ok := decoders[b.name]; ok {
		return decode(b, r)
	}
	wellFormed := true
	switch b.name {
	case Users.name:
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
	case bytes.Equal(r.Key, Cluster.key):
		_, err = decodeAs[command.ClusterSetup](b, r)
	case bytes.Equal(r.Key, FaceSearch.key):
		_, err = decodeAs[watchlist.FaceSearch](b, r)
	case bytes.Equal(r.Key, Settings.key):
		_, err = decodeAs[watchlist.Settings](b, r)
	case bytes.Equal(r.Key, keyTwoFactors):
		_, err = decodeAs[[]command.TwoFactorsPut](b, r)
	case bytes.Equal(r.Key, Backups.key):
		_, err = decodeAs[command.BackupState](b, r)
	case bytes.Equal(r.Key, FormerLogs.key):
		_, err = decodeAs[[]command.FormerLog](b, r)
	case bytes.Equal(r.Key, LastRestoration.key):
		_, err = decodeAs[Restoration](b, r)
	case bytes.Equal(r.Key, Level.key):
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
