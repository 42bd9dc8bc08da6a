package access

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"

	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxQuestioned is the most records that one skipped question opens, so that a common name does not fill the queue.
const maxQuestioned = 3

// IssueQuestion returns the receipt of a lead's question, or "" if it asks about no namesake. This receipt is encrypted, because
// the officer must not learn the entries. It is good for no verdict and no photo.
func (rc *Receipts) IssueQuestion(c *request.Call, l *watchlist.Lead) (string, error) {
	if l.Outcome != watchlist.OutcomeNeedMore || len(l.Questioned) == 0 {
		return "", nil
	}
	r := rc.newReceipt(c, l)
	for _, x := range l.Questioned[:min(len(l.Questioned), maxQuestioned)] {
		x.Unsettled, x.Band = true, watchlist.BandWeak
		x.CarriedBy = x.CarriedBy[:min(len(x.CarriedBy), 1)] // The receipt's length must not tell how many fields agree.
		r.Shown = append(r.Shown, makeCandidateItem(x))
	}
	plain, err := command.Marshal(r)
	if err != nil {
		return "", err
	}
	ciphers, err := rc.makeQuestionCiphers()
	if err != nil {
		return "", err
	}
	return base64.RawURLEncoding.EncodeToString(ciphers[0].Seal(nil, nil, plain, nil)), nil
}

// OpenQuestion checks the receipt of a question, and returns what it says of each namesake.
func (rc *Receipts) OpenQuestion(text string) ([]watchlist.Encounter, error) {
	refusal := request.FailField("invalid", "/receipt", "not_genuine",
		"not a question_receipt of this cluster: send that, or a lead's receipt with entry_ids")
	sealed, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return nil, refusal
	}
	ciphers, err := rc.makeQuestionCiphers()
	if err != nil {
		return nil, err
	}
	for _, aead := range ciphers {
		var r receipt
		plain, err := aead.Open(nil, nil, sealed, nil)
		if err == nil && command.Unmarshal(plain, &r) == nil {
			return wire.Map(r.Shown, r.makeEncounter), nil
		}
	}
	return nil, refusal
}

// makeQuestionCiphers derives a cipher from each key for receipts, the newest first.
func (rc *Receipts) makeQuestionCiphers() (ciphers []cipher.AEAD, err error) {
	keys, err := rc.Sign([]byte("vigie/question-key/1"))
	if err != nil {
		return nil, err
	}
	for _, key := range keys {
		block, err := aes.NewCipher(key)
		if err != nil {
			return nil, err
		}
		aead, err := cipher.NewGCMWithRandomNonce(block)
		if err != nil {
			return nil, err
		}
		ciphers = append(ciphers, aead)
	}
	return ciphers, nil
}
