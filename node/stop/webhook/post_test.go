package webhook

import (
	"net/http"
	"strconv"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"vigie/watchlist"
)

func TestReadRetryAfter(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"": 0, "soon": 0, "-5": 0, "120": 2 * time.Minute, "99999999999999999999": maxRetryAfter,
		"Sun, 06 Nov 1994 08:50:00 GMT": 10 * time.Minute, "Sun, 06 Nov 1994 08:00:00 GMT": 0,
		"Mon, 07 Nov 1994 08:00:00 GMT": maxRetryAfter,
	} {
		if got := readRetryAfter(http.Header{"Retry-After": {text}, "Date": {"Sun, 06 Nov 1994 08:40:00 GMT"}}); got != want {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	}
}

func TestReplacedSecretSignsUntilItEnds(t *testing.T) {
	now, body := time.Now(), []byte("{}")
	r := NewReceiver(&watchlist.Webhook{Secret: []byte("new"), FormerSecrets: []watchlist.WebhookSecret{
		{Secret: []byte("ended"), Until: now.UnixMilli()}, {Secret: []byte("old"), Until: now.UnixMilli() + 1},
	}})
	signatures, err := r.sign("id", now, body)
	if err != nil {
		t.Fatal(err)
	}
	h := http.Header{"Webhook-Id": {"id"}, "Webhook-Timestamp": {strconv.FormatInt(now.Unix(), 10)}, "Webhook-Signature": {signatures}}
	for secret, want := range map[string]bool{"new": true, "old": true, "ended": false} {
		verifier, err := standardwebhooks.NewWebhookRaw([]byte(secret))
		if err != nil {
			t.Fatal(err)
		}
		if err := verifier.Verify(body, h); (err == nil) != want {
			t.Errorf("secret %q: %v", secret, err)
		}
	}
}
