package config

import "vigie/watchlist"

// Row describes one of the cluster's settings. Its values are written as text: see Row.Parse.
type Row struct {
	// Key is the path of a field of Settings, by the fields' yaml tags.
	Key     string
	Default string
	// Min and Max bound a number or a duration; "" is no bound. ZeroIsNone also allows 0, which stands for no limit.
	Min, Max   string
	ZeroIsNone bool
	// IsLong allows a text of several lines.
	IsLong bool
	// Check says what to do if the value is wrong in another way, and otherwise returns "".
	Check func(s *Settings) (remedy string)
	// Safer chooses between two machines' values at an upgrade. Without it, the first that is not the default stays.
	Safer func(r *Row, first, second string) string
	// For is the key of an earlier row that names the server which this row is about. The row's value is never taken to another
	// server unasked.
	For string
	// ForPosts has edge posts follow their home. Such a row has no empty value.
	ForPosts bool
}

const (
	keyDomain = "sign_in.domain"
	keyIssuer = "sign_in.provider.issuer"
	keySecret = "sign_in.provider.client_secret"
	keyCA     = "sign_in.provider.ca"
)

// Rows lists the cluster's settings in the order in which they are shown. The file, the API, the command, the console and the
// reference all follow from it. Each key needs the texts settings.KEY and settings.KEY.help, and each section settings.SECTION.
var Rows = []*Row{
	// An edge post has a host name of its own, and so its own passkeys and provider. If it has passkeys, it also demands two factors
	// of the roles that its home names: see watchlist.Home.
	{Key: "sign_in.idle", Default: "30m", Min: "1s", ZeroIsNone: true, Safer: chooseLower, ForPosts: true},
	{Key: "sign_in.offline", Default: "3d", Min: "0s", Safer: chooseLower, ForPosts: true},
	{Key: keyDomain, Check: checkDomain},
	{Key: watchlist.SettingTwoFactors, Check: checkBoth, Safer: uniteLists},
	{Key: keyIssuer, Check: checkIssuer},
	{Key: "sign_in.provider.name", Check: checkProviderName, For: keyIssuer},
	{Key: "sign_in.provider.client_id", Check: checkClientID, For: keyIssuer},
	{Key: keySecret, For: keyIssuer},
	{Key: keyCA, IsLong: true, Check: checkProviderCA, For: keyIssuer},
	{Key: "sign_in.provider.scopes", Default: "profile", For: keyIssuer},
	{Key: "sign_in.provider.login_claim", Default: "preferred_username", For: keyIssuer},
	{Key: "sign_in.provider.role_claim", Default: "roles", For: keyIssuer},
	{Key: "sign_in.provider.roles", Check: checkProviderRoles, Safer: keepCommon, For: keyIssuer},
	{Key: "sign_in.provider.post_claim", For: keyIssuer},
	{Key: "sign_in.provider.authority_claim", For: keyIssuer},
	{Key: "sign_in.provider.authorities", Check: checkAuthorities, For: keyIssuer},
	{Key: "sign_in.provider.trust", Default: "7d", Min: "0s", Safer: chooseLower, For: keyIssuer},
	{Key: "sign_in.provider.two_factor_acr", Check: checkLevels, Safer: keepCommon, For: keyIssuer},

	// Erasure is final, and keeping is not.
	{Key: "retention.ended", Default: "30d", Min: "1h", ZeroIsNone: true, Safer: chooseHigher, ForPosts: true},
	{Key: "retention.traces", Default: "30d", Min: "1h", Safer: chooseHigher, ForPosts: true},
	{Key: "retention.audit", Default: "5y", Min: "183d", Safer: chooseHigher, ForPosts: true},

	// A higher rate delays more innocent travellers, and a lower one lets more wanted persons go. The defaults are what was measured.
	{Key: "match.target_fpir", Default: "0.01", Min: "0.000001", Max: "0.5", Safer: chooseNearerDefault, ForPosts: true},
	{Key: "match.target_ask_rate", Default: "0.1", Min: "0", Max: "0.5", Safer: chooseNearerDefault, ForPosts: true},
	{Key: "match.base_rate", Default: "0.0001", Min: "0.000000001", Max: "0.5", Safer: chooseNearerDefault, ForPosts: true},
	{Key: "match.travellers_per_day", Default: "1000", Min: "1", Max: "1000000000", ForPosts: true},
	{Key: "match.unrecorded", Default: "false", Safer: chooseLower, ForPosts: true},

	{Key: "watch.entries_per_day", Default: "1000", Min: "1", ZeroIsNone: true, Safer: chooseLower, ForPosts: true},
	{Key: "watch.searches_per_day", Default: "5000", Min: "1", ZeroIsNone: true, Safer: chooseLower, ForPosts: true},
	{Key: "watch.same_entry_per_day", Default: "100", Min: "1", ZeroIsNone: true, Safer: chooseLower, ForPosts: true},
	{Key: "watch.stop_at", Default: "3", Min: "1", ZeroIsNone: true, Safer: chooseLower, ForPosts: true},
	{Key: "watch.wrong_passwords_per_day", Default: "30", Min: "1", ZeroIsNone: true, Safer: chooseLower, ForPosts: true},

	{Key: "backup.to", Check: checkBackupDestination},
	{Key: "backup.secret", IsLong: true, For: "backup.to"},
	{Key: "backup.keep", Default: "14d", Min: "1d", Safer: chooseHigher},
	{Key: "backup.recipients", Check: checkBackupRecipients, Safer: uniteLists},

	{Key: "alarm.to", Check: checkRecipients},
	{Key: "alarm.server", Check: checkMailServer},
	{Key: "alarm.user", Check: checkMailUser},
	{Key: "alarm.password", For: "alarm.server"},
	{Key: "alarm.from", Check: checkSender},
	{Key: "alarm.certificates", IsLong: true, Check: checkMailCertificates},
	{Key: "alarm.plain", Default: "false", Check: checkPlainMail},
	{Key: "alarm.language", Default: "fr", Check: checkAlarmLanguage},
	{Key: "alarm.webhooks"},

	{Key: "setup.skip", Check: checkSkippedSteps},
}

// FindRow returns the row of a key, or nil.
func FindRow(key string) *Row {
	return watchlist.FindOrZero(Rows, func(r *Row) bool { return r.Key == key })
}
