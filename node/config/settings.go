package config

// Settings holds the sections that a cluster stores once for all its nodes. Rows has a row for each such key, and internal/texts says
// what it means. A key without a row is about one machine, and only that machine's file sets it.
type Settings struct {
	SignIn    SignIn    `yaml:"sign_in"`
	Match     Match     `yaml:"match"`
	Retention Retention `yaml:"retention"`
	Watch     Watch     `yaml:"watch"`
	Backup    Backup    `yaml:"backup"`
	Alarm     Alarm     `yaml:"alarm"`
	Setup     Setup     `yaml:"setup"`
}

// Match sets the operating point, and how faces are searched.
type Match struct {
	// TargetFPIR counts only as far as the search rules allow.
	TargetFPIR    float64 `yaml:"target_fpir"`
	TargetAskRate float64 `yaml:"target_ask_rate"`
	BaseRate      float64 `yaml:"base_rate"`
	Travellers    float64 `yaml:"travellers_per_day"`
	Unrecorded    bool    `yaml:"unrecorded"`

	// The keys below are the machine's.

	// Population is a file from 'vigie population build', relative to the configuration's folder, or "" (the default) for
	// none. The entry impact test compares entries with these people. An unusable file does not stop the node; the test
	// reports it.
	Population string `yaml:"population"`
	// Kernel is the code that scans the faces: auto (default) for the fastest
	// that this CPU can run, else avx2 (also called avx512vnni), neon or portable. All give the
	// same answers; one that the CPU can't run stops the start.
	Kernel string `yaml:"kernel"`
	// MaxWaiting is how many face searches may wait while all cores search,
	// default 64, 1 to 10000; beyond it the answer is 503 with Retry-After.
	MaxWaiting int `yaml:"max_waiting"`
	// History is for how many raft indexes back an audit can replay a search,
	// default 100000, 1 to 100000000. A withdrawn face stays in memory for so
	// long, hidden from every match.
	History int64 `yaml:"history"`
}

// Retention says how long ended records, the traces of erased ones, and audit events are kept. An Ended of 0 is for ever.
type Retention struct {
	Ended  Duration `yaml:"ended"`
	Traces Duration `yaml:"traces"`
	Audit  Duration `yaml:"audit"`
}

// Watch sets the limits for one account in 24 hours, at which the abuse detector opens an incident. A zero is no limit.
type Watch struct {
	Entries  int `yaml:"entries_per_day"`
	Searches int `yaml:"searches_per_day"`
	// Again is how many of an account's searches may show the same entry. Reconstructing a listed person's face takes more.
	Again   int `yaml:"same_entry_per_day"`
	Guesses int `yaml:"wrong_passwords_per_day"`
	// StopAt is the multiple of a limit other than Guesses beyond which a person's browsing is stopped.
	StopAt int `yaml:"stop_at"`
}

// Secret is a setting that can be written, and is never shown. string(s) is its value.
type Secret string

// String implements fmt.Stringer. It only tells whether the secret is set.
func (s Secret) String() string {
	if s == "" {
		return ""
	}
	return "(secret)"
}

// MarshalText implements encoding.TextMarshaler, with the text of String.
func (s Secret) MarshalText() ([]byte, error) { return []byte(s.String()), nil }
