package node

import (
	"fmt"

	"vigie/cluster/store/seal"
	"vigie/internal/texts"
	"vigie/node/config"
	"vigie/watchlist"
)

// inspectSetup finds what only a start changes, and logs the tasks of the node's set-up.
func (n *Node) inspectSetup() {
	protection, _ := seal.Inspect(n.Config.Node.NodeKeyFile, n.Config.Node.ClusterKeyFile) // warnOfKeyFiles tells of an error.
	tasks := listSetupTasks(n.Config, protection)
	for _, task := range tasks {
		n.Log.Warn(task.English, "event", "setup_unsafe")
	}
	n.KeyFilesWarning, n.SetupTasks = n.warnOfKeyFiles(), tasks
}

// listSetupTasks names what a node that others reach would not be set up with. A node that has it already keeps running.
func listSetupTasks(c *config.Config, keys seal.Protection) (tasks []watchlist.Advice) {
	if !c.Listen.IsBeyondLoopback() {
		return nil
	}
	if keys == seal.ProtectionBare && c.Node.MasterKey != seal.Bare {
		tasks = append(tasks, texts.Get("setup.bare_keys_task"))
	}
	if c.Faces.HasWeakEncoderAlone() {
		tasks = append(tasks, texts.Get("setup.weak_encoder_task"))
	}
	return tasks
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
