//go:build e2e

package e2e

import (
	"time"

	"vigie/api/client"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// These types read what commands print with --json. They repeat the program's own, so that a
// renamed field fails here as it would in a user's script.

type backupReport struct {
	File        string    `json:"file"`
	Verified    bool      `json:"verified"`
	Cluster     string    `json:"cluster"`
	Node        string    `json:"node"`
	Taken       time.Time `json:"taken"`
	Current     time.Time `json:"current,omitzero"`
	Index       uint64    `json:"index"`
	StateHash   string    `json:"state_hash"`
	Entries     uint64    `json:"entries"`
	Blobs       int       `json:"blobs"`
	Lacks       int       `json:"lacks,omitempty"`
	LackedBy    []string  `json:"lacked_by,omitempty"`
	AuditEvents uint64    `json:"audit_events"`
	Bytes       int64     `json:"bytes"`
}

type recoverReport struct {
	Done bool `json:"done"`
	*offline.RecoverPlan
	Confirm string `json:"confirm"`
}

type importReport struct {
	Batch    watchlist.BatchID  `json:"batch,omitempty"`
	DryRun   bool               `json:"dry_run"`
	Lines    int                `json:"lines"`
	Good     int                `json:"good"`
	Written  int                `json:"written"`
	Photos   int                `json:"photos"`
	Skipped  int                `json:"skipped"`
	Problems []listfile.Problem `json:"problems"`
	Warnings []listfile.Problem `json:"warnings,omitempty"`
}

type restoreOutput struct {
	ClusterID     string    `json:"cluster_id"`
	NodeID        string    `json:"node_id"`
	FromCluster   string    `json:"from_cluster"`
	Taken         time.Time `json:"taken"`
	Current       time.Time `json:"current,omitzero"`
	Index         uint64    `json:"index"`
	Entries       uint64    `json:"entries"`
	ConfigFile    string    `json:"config_file"`
	DataDir       string    `json:"data_dir"`
	CAFile        string    `json:"ca_file"`
	CAFingerprint string    `json:"ca_fingerprint"`
	ContextFile   string    `json:"context_file"`
}

type populationReport struct {
	File      string            `json:"file"`
	Digest    string            `json:"digest"`
	CreatedAt time.Time         `json:"created_at"`
	Model     string            `json:"model"`
	Basis     string            `json:"basis"`
	Groups    []populationGroup `json:"groups"`
}

type populationGroup struct {
	Name         string         `json:"name"`
	Persons      int            `json:"persons"`
	Photos       int            `json:"photos"`
	Refused      map[string]int `json:"refused,omitzero"`
	WithoutPhoto int            `json:"persons_without_photo"`
}

type photoChecked struct {
	File    string              `json:"file"`
	Verdict client.PhotoVerdict `json:"verdict"`
}

type linkFile struct {
	Server    string `json:"server"`
	CA        string `json:"ca"`
	Key       string `json:"key,omitempty"`
	Token     string `json:"token,omitempty"`
	ClusterID string `json:"cluster_id,omitempty"`
}

type demoSummary struct {
	OK       bool     `json:"ok"`
	Failures []string `json:"failures"`
	TookMS   int64    `json:"took_ms"`
	Nodes    []string `json:"nodes"`
	CA       string   `json:"ca"`
	Context  string   `json:"context"`
	Curl     string   `json:"curl"`
}
