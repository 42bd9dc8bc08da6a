package wire

import (
	"time"

	"vigie/api/client"
	"vigie/internal/texts"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// ClockDoubtOut converts a doubt about a clock. It returns nil if there is none.
func ClockDoubtOut(d watchlist.ClockDoubt) *client.ClockDoubt {
	if d.IsZero() {
		return nil
	}
	return &client.ClockDoubt{
		Machine: TimeAt(d.Machine), Trusted: TimeAt(d.Trusted), Advice: AdviceOut(d.Notice()),
		Remedy: AdviceOut(d.Remedy()),
	}
}

// PrefixMayHaveExpired puts the advice to check with the owner before another advice.
func PrefixMayHaveExpired(a client.Advice) client.Advice {
	return PrefixAdvice(watchlist.MayHaveExpiredAdvice(), a)
}

// PrefixAdvice puts an advice, which may be zero, before another.
func PrefixAdvice(first watchlist.Advice, a client.Advice) client.Advice {
	return AdviceOut(texts.Join(first, watchlist.Advice{French: a.Fr, English: a.En, Portuguese: a.Pt}))
}

// ExpiryOut words the end of a certificate or key as it stands at now.
func ExpiryOut(e client.Expiry, now time.Time) client.Expiry {
	out := client.Expiry{Kind: e.Kind, Name: e.Name, At: e.At.UTC(), Ended: !now.Before(e.At)}
	out.Advice = AdviceOut(upkeep.Expiry{Kind: e.Kind, Name: e.Name, At: e.At}.Describe(now))
	return out
}

// KeyExpiryOut words the end of an API key, in Unix milliseconds, for its holder. It returns nil for 0, and while the end is far off.
func KeyExpiryOut(end int64, now time.Time) *client.Expiry {
	if end == 0 || TimeAt(end).Sub(now) > watchlist.ExpiryNotice {
		return nil
	}
	return new(ExpiryOut(client.Expiry{Kind: "api_key", At: TimeAt(end)}, now))
}
