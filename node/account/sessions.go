package account

import (
	"fmt"
	"log/slog"
	"slices"
	"time"

	"vigie/cluster"
	"vigie/node/config"
	"vigie/watchlist"
)

const (
	// SessionLife is how long a sign-in holds.
	SessionLife = 12 * time.Hour
	// readTimeout bounds a wait for the cluster that delays somebody's request, and writeTimeout one that does not.
	readTimeout  = 5 * time.Second
	writeTimeout = 15 * time.Second
)

// link is what the parts of Sessions use of their node.
type link struct {
	accounts  *Directory
	consensus cluster.Consensus
	now       func() time.Time
	log       *slog.Logger
}

// Sessions decides at one node whether sessions and keys still hold. It is safe for concurrent use.
type Sessions struct {
	*link
	Settings      func() *config.Settings
	Authenticator *Authenticator
	Activity      *Activity
	Handover      *Handover
}

// NewSessions returns the Sessions of a node. The caller runs their Handover.
func NewSessions(
	settings func() *config.Settings, accounts *Directory, consensus cluster.Consensus, now func() time.Time, log *slog.Logger,
) *Sessions {
	node := &link{accounts: accounts, consensus: consensus, now: now, log: log}
	authenticator := &Authenticator{
		Accounts: accounts, Wait: consensus.WaitIndex, Patience: readTimeout,
		Applied: func() uint64 { return consensus.Stamp().AppliedIndex },
	}
	return &Sessions{
		link: node, Settings: settings, Authenticator: authenticator, Activity: &Activity{link: node},
		Handover: &Handover{link: node, Authenticator: authenticator, kept: make(chan struct{}, 1)},
	}
}

// NeedsTwoFactors reports whether a role signs in with two factors, and says yes if the rule can't be read. An edge post without
// passkeys does not follow its home, because its staff have no other node to turn to.
func (s *Sessions) NeedsTwoFactors(role watchlist.Role) bool {
	ofMembers, ofHome, err := s.accounts.ListTwoFactorRoles()
	if err != nil || slices.Contains(ofMembers, role) {
		return true
	}
	in := &s.Settings().SignIn
	return in.HasPasskeys() && (slices.Contains(in.Both, string(role)) || slices.Contains(ofHome, role))
}

// NeedsPasskey reports whether an account must add a passkey before anything else.
func (s *Sessions) NeedsPasskey(who *Identity) (bool, error) {
	if who.Machine || !s.NeedsTwoFactors(who.Role) {
		return false, nil
	}
	passkeys, isOfProvider, err := s.readFactors(who)
	return len(passkeys) == 0 && !isOfProvider, err
}

// Check ends a credential that is valid but has outlived its ground. isPolling tells that a screen asks by itself for what it shows while
// it is locked. A session of one factor ends when a promotion or a new rule calls for two,
// unless its account had no passkey to show at the sign-in.
func (s *Sessions) Check(who *Identity, isPolling bool) error {
	if who.Machine {
		return s.checkKeyMaker(who)
	}
	isLockedScreen := who.Terms.IsScreen && isPolling
	if !isLockedScreen && s.Activity.IsIdle(who) {
		return ErrIdle
	}
	if !who.Terms.HasOneFactor || !s.NeedsTwoFactors(who.Role) {
		return nil
	}
	passkeys, isOfProvider, err := s.readFactors(who)
	if isOfProvider || slices.ContainsFunc(passkeys, func(k watchlist.Passkey) bool { return k.CreatedAt < who.SignedInAt }) {
		return fmt.Errorf("the role needs two factors: %w", ErrUnauthenticated)
	}
	return err
}

func (s *Sessions) readFactors(who *Identity) (passkeys []watchlist.Passkey, isOfProvider bool, err error) {
	u, err := s.accounts.User(watchlist.UserID(who.ID))
	if err != nil {
		return nil, false, err
	}
	if passkeys, err = s.accounts.Passkeys(u.ID); err != nil {
		return nil, false, fmt.Errorf("read the passkeys: %w", err)
	}
	return passkeys, u.Provider != "", nil
}

// AllowsOffline reports whether a role may sign in although the node is cut off. Beyond the limit only the staff of a crossing may, so
// that none closes; they can't browse the list then.
func (s *Sessions) AllowsOffline(role watchlist.Role) bool {
	limit := s.Settings().SignIn.Offline.Std()
	worksAtCrossing := role == watchlist.RoleOfficer || role == watchlist.RoleSupervisor
	return limit > 0 && (worksAtCrossing || s.consensus.Stamp().AgeMillis <= limit.Milliseconds())
}

// ProviderSessionAge reports whether the caller's account comes from the identity provider, and if so how long ago the session
// began. The age is 0 only if the session is not in the registry.
func (s *Sessions) ProviderSessionAge(who *Identity) (age time.Duration, provider bool) {
	if u, err := s.accounts.User(watchlist.UserID(who.ID)); who.Machine || err != nil || u.Provider == "" {
		return 0, false
	}
	if session, err := s.accounts.Session(who.TokenHash); err == nil {
		age = max(time.Millisecond, s.now().Sub(time.UnixMilli(session.CreatedAt)))
	}
	return age, true
}
