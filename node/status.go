package node

import (
	"fmt"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/index/face"
	"vigie/index/text"
	"vigie/models"
	"vigie/node/list"
	"vigie/node/search"
	"vigie/node/stop/webhook"
	"vigie/node/upkeep/backup"
	"vigie/watchlist"
)

// Status is the cluster as this node sees it, and the state of the node's services.
type Status struct {
	cluster.Status
	// Version is the program's version.
	Version string

	Gallery GalleryStatus
	// Second is nil without a second encoder.
	Second *SecondEncoder
	Text   text.Status
	// TargetFPIR is the share of searches for people who are not listed that may show a face, of 1.
	TargetFPIR float64
	// FaceSearch is the switch for face search.
	FaceSearch watchlist.FaceSearch
	// Deadlines counts the entries that their owner has to look at; At is 0 before the first count.
	Deadlines list.Deadlines

	// OutdatedPartners are the countries that get nothing until they run 1.5.0 or later.
	OutdatedPartners []string
	// Home is the cluster that this edge post follows, nil for none.
	Home *HomeStatus
	// Webhooks counts what the receivers of webhooks have not taken.
	Webhooks webhook.Summary

	// Losses are what damage on the node's disk may have cost lately.
	Losses []watchlist.Loss
	// LastBackup is the node's last verified backup, or zero.
	LastBackup backup.Verified
	// KeyFilesWarning says why a thief could read the node's disk, "" if nothing is known.
	KeyFilesWarning string
	// SetupTasks name what a new node for real use would be refused for.
	SetupTasks []watchlist.Advice
}

// GalleryStatus is the state of a node's face index.
type GalleryStatus struct {
	face.Stats
	// Kernel names the search kernel in use, Model the encoder whose templates are compared.
	Kernel, Model string
	// Files is nil when nothing is kept on disk.
	Files *face.KeptStats
}

// SecondEncoder is a node's second face encoder.
type SecondEncoder struct {
	Recipe models.Recipe
	// Used is the calibration that its scores go by, and InForce the version that the cluster has decided on.
	Used    *models.Calibration
	InForce string
	// Gallery holds the templates of both encoders.
	Gallery GalleryStatus
	// Detector names what finds the faces.
	Detector string
}

// HomeStatus is the cluster that an edge post follows.
type HomeStatus struct {
	Post      string
	Addresses []string
	// Linked is true if the home answered the last request.
	Linked, Removed bool
	// Outdated is true while the home runs a version older than 1.5.0.
	Outdated bool
	// Unconfirmed is true while a restored home withholds new records.
	Unconfirmed bool
	// Supervisors counts the accounts that may decide here.
	Supervisors int
	// PhotosHeld and PhotosMissing count the listed photos of which the post has, and still lacks, a small copy.
	PhotosHeld, PhotosMissing int
}

// Status describes the node and its cluster from memory. It never waits for the network.
func (n *Node) Status() Status {
	out := Status{
		Status: n.Cluster.Status(), Version: n.version,
		Gallery: n.galleryStatus(n.Galleries.First), Second: n.secondStatus(), Text: n.Texts.Status(),
		TargetFPIR: n.policy.targetFPIR(), Deadlines: n.deadlines.Get(), OutdatedPartners: n.Feeds.ListOutdatedPartners(),
		Losses: n.Cluster.Losses.List(), LastBackup: n.backups.Last(), KeyFilesWarning: n.keyFilesWarning, SetupTasks: n.setupTasks,
	}
	if out.State == "shutdown" {
		out.State = "stopped"
	}
	if hooks, err := n.Registry.Webhooks(); err == nil {
		out.Webhooks = webhook.Summarize(hooks)
	}
	if h := n.Cluster.Replica.FSM.Home(); h != nil {
		out.Home = &HomeStatus{Post: h.Post, Addresses: h.Addresses, Linked: n.Upstream.Puller().Linked(), Removed: h.Removed}
		out.Home.Outdated = n.Upstream.Puller().IsHomeOutdated()
		out.Home.Supervisors = countSupervisors(n.Registry, h)
		out.Home.Unconfirmed = h.UnconfirmedAt != 0
		out.Home.PhotosHeld, out.Home.PhotosMissing = n.Upstream.PhotoCopies.Count()
	}
	if f, err := n.Upstream.FaceSearch(); err == nil {
		out.FaceSearch = f
	}
	return out
}

// FindSelf returns the node's own record. That of a node that is still joining has no addresses.
func (s *Status) FindSelf() watchlist.Member {
	for _, m := range s.Members {
		if m.ID == s.ID {
			return m.Member
		}
	}
	return watchlist.Member{ID: s.ID, Name: s.Name, Role: s.Role}
}

func (n *Node) galleryStatus(m *search.Manager) GalleryStatus {
	out := GalleryStatus{Stats: m.Stats(), Kernel: n.kernel, Model: m.Model()}
	if files, ok := m.KeptStats(); ok {
		out.Files = &files
	}
	return out
}

// secondStatus describes the second encoder, or returns nil if there is none.
func (n *Node) secondStatus() *SecondEncoder {
	if n.second == nil {
		return nil
	}
	m := n.Galleries.Second
	return &SecondEncoder{
		Recipe: n.second.Recipe, Used: m.Calibration(), InForce: m.Status().InForce, Gallery: n.galleryStatus(m),
		Detector: n.Faces.Detector(),
	}
}

// warnOfKeyFiles says why a thief could read the node's disk, or returns "" if a TPM seals the key files.
func (n *Node) warnOfKeyFiles() string {
	p, err := seal.Inspect(n.Config.Node.NodeKeyFile, n.Config.Node.ClusterKeyFile)
	if err != nil {
		return fmt.Sprintf("whether the key files are sealed is unknown: %v", err)
	}
	if p == seal.ProtectionTPM {
		return ""
	}
	return p.Advice()
}

// countSupervisors counts the accounts that an edge post's home has appointed and that can decide now.
func countSupervisors(reg *registry.Store, h *watchlist.Home) (count int) {
	for _, a := range h.Accounts {
		u, err := reg.User(watchlist.UserID(a.ID))
		if err == nil && a.MayDecide() && !u.Disabled && u.Role.SecondLine() {
			count++
		}
	}
	return count
}
