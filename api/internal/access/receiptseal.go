package access

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"slices"

	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Each kind of encrypted receipt has its own keys, so that neither passes for the other.
const (
	questionKeyLabel = "vigie/question-key/1"
	receiptKeyLabel  = "vigie/receipt-key/1"
)

// receiptWithResults is a receipt as it travels. It is encrypted, because an officer must not learn how an unsettled namesake compares.
type receiptWithResults struct {
	Receipt receipt                       `cbor:"1,keyasint"`
	Results []watchlist.ComparisonResults `cbor:"2,keyasint"`
	// Cleared has the items that have one, by their place.
	Cleared map[int]*watchlist.EarlierClearance `cbor:"3,keyasint,omitempty"`
	// Rules is like Cleared.
	Rules map[int]watchlist.ReferralRule `cbor:"4,keyasint,omitempty"`
}

func (rc *Receipts) sealReceipt(r *receipt) (string, error) {
	whole := receiptWithResults{Receipt: *r, Cleared: map[int]*watchlist.EarlierClearance{}, Rules: map[int]watchlist.ReferralRule{}}
	for i, item := range r.Shown {
		whole.Results = append(whole.Results, item.results)
		if item.cleared != nil {
			whole.Cleared[i] = item.cleared
		}
		if item.rule != "" {
			whole.Rules[i] = item.rule
		}
	}
	return rc.encrypt(receiptKeyLabel, whole)
}

func (rc *Receipts) readReceipt(text string) (receipt, error) {
	var whole receiptWithResults
	isGenuine, err := rc.decrypt(receiptKeyLabel, text, &whole)
	if err != nil {
		return receipt{}, err
	}
	if !isGenuine {
		return receipt{}, request.FailField("invalid", "/receipt", "not_genuine", "not the receipt of a lead of this cluster")
	}
	for i, results := range whole.Results {
		item := &whole.Receipt.Shown[i]
		item.results, item.cleared, item.rule = results, whole.Cleared[i], whole.Rules[i]
	}
	return whole.Receipt, nil
}

func (rc *Receipts) encrypt(label string, value any) (string, error) {
	plain, err := command.Marshal(value)
	if err != nil {
		return "", err
	}
	ciphers, err := rc.makeCiphers(label)
	if err != nil {
		return "", err
	}
	return base64.RawURLEncoding.EncodeToString(ciphers[0].Seal(nil, nil, plain, nil)), nil
}

func (rc *Receipts) decrypt(label, text string, value any) (isGenuine bool, _ error) {
	ciphers, err := rc.makeCiphers(label)
	if err != nil {
		return false, err
	}
	sealed, decodeErr := base64.RawURLEncoding.DecodeString(text)
	opens := func(aead cipher.AEAD) bool {
		plain, err := aead.Open(nil, nil, sealed, nil)
		return err == nil && command.Unmarshal(plain, value) == nil
	}
	return decodeErr == nil && slices.ContainsFunc(ciphers, opens), nil
}

// makeCiphers derives a cipher from each key for receipts, the newest first.
func (rc *Receipts) makeCiphers(label string) (ciphers []cipher.AEAD, err error) {
	keys, err := rc.Sign([]byte(label))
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
