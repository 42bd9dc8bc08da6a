package region

import (
	"errors"
	"strings"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// retiredKeyShown is how long the use of a partner's retired key is shown.
const retiredKeyShown = 7 * 24 * time.Hour

// What people must do after the keys were replaced.
const (
	signKeysRemedy = "run 'vigie country request FILE', 'vigie country sign FILE --with KEYFILE' where the offline key is, " +
		"and 'vigie country install FILE'"
	partnerKeysRemedy = "once the certificate is installed, a partner with a link takes them by itself. By courier, send it 'vigie " +
		"partner export COUNTRY FILE' and import its next file."
	postKeysRemedy = "A post takes them when it next reaches this cluster. If a post with a link stays listed, " +
		"a thief may have reached it first: run 'vigie cluster post remove " +
		"NAME' and 'vigie cluster post add NAME', and set it up anew with 'vigie join --feed'."
)

// ListKeyTasks says what must still happen before the replaced keys are useless.
func (a Partners) ListKeyTasks() (tasks []watchlist.Task, err error) {
	// The keys are read first: a certificate that is installed between the two reads then hides no partner.
	own, err := registry.Border.Get(a.Registry)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	if own.Next != nil {
		tasks = append(tasks, watchlist.Task{
			Code:   "offline_signature",
			Detail: "Partners accept the old keys until the offline key signs the new ones: " + signKeysRemedy + ".",
		})
	}
	partners, err := registry.Partners.List(a.Registry)
	if err != nil {
		return nil, err
	}
	var countries, names []string
	for _, p := range partners {
		if p.LacksKeys || own.Next != nil {
			countries = append(countries, string(p.Card.Country))
		}
	}
	if who := strings.Join(countries, ", "); who != "" {
		tasks = append(tasks, watchlist.Task{
			Code: "partner_keys", Subject: who, Detail: who + " must take the new keys: " + partnerKeysRemedy + ".",
		})
	}
	posts, err := a.Registry.EdgePosts()
	for _, p := range posts {
		if p.LacksKeys && p.RemovedAt == 0 {
			names = append(names, p.Name)
		}
	}
	if who := strings.Join(names, ", "); who != "" {
		tasks = append(tasks, watchlist.Task{Code: "post_keys", Subject: who, Detail: who + " must take the new keys. " + postKeysRemedy})
	}
	return tasks, err
}

// checkOwnKeys finds whether a partner may still accept keys that this country has replaced.
func checkOwnKeys(o *obstacles, own watchlist.Border, p *watchlist.Partner) {
	if own.Next != nil {
		o.add("keys_unsigned")
	} else if p.LacksKeys {
		o.add("keys_not_taken")
	}
}

// checkRetiredKeys finds whether somebody has lately used a key that the partner has replaced.
func checkRetiredKeys(o *obstacles, keys *watchlist.KeyHistory) {
	if at := time.UnixMilli(keys.UsedAt); keys.UsedAt > 0 && o.now.Sub(at) < retiredKeyShown {
		o.add("keys_old_used", "last on "+at.UTC().Format(time.RFC3339), "at "+keys.UsedFrom)
	}
}
