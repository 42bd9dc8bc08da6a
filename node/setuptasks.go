package node

import (
	"vigie/cluster/store/seal"
	"vigie/node/config"
	"vigie/watchlist"
)

// inspectSetup finds what only a start changes, and logs the tasks of the node's set-up.
func (n *Node) inspectSetup() {
	protection, _ := seal.Inspect(n.Config.Node.NodeKeyFile, n.Config.Node.ClusterKeyFile) // warnOfKeyFiles tells of an error.
	tasks := listSetupTasks(n.Config, protection)
	for _, task := range tasks {
		n.log.Warn(task.English, "event", "setup_unsafe")
	}
	n.keyFilesWarning, n.setupTasks = n.warnOfKeyFiles(), tasks
}

// listSetupTasks names what a node that others reach would not be set up with. A node that has it already keeps running.
func listSetupTasks(c *config.Config, keys seal.Protection) (tasks []watchlist.Advice) {
	if !c.Listen.IsBeyondLoopback() {
		return nil
	}
	if keys == seal.ProtectionBare && c.Node.MasterKey != seal.Bare {
		tasks = append(tasks, bareKeysTask)
	}
	if c.Faces.HasWeakEncoderAlone() {
		tasks = append(tasks, weakEncoderTask)
	}
	return tasks
}

var (
	bareKeysTask = watchlist.Advice{
		French:     "Qui obtient le disque de ce nœud lit la liste. Scellez ses clés, ou mettez node.master_key à none s'il est chiffré.",
		English:    "Whoever gets this node's disk reads the list. Seal its key files, or set node.master_key to none if the disk is encrypted.",
		Portuguese: "Quem obtiver o disco deste nó lê a lista. Sele as suas chaves, ou ponha node.master_key em none se o disco for cifrado.",
	}
	weakEncoderTask = watchlist.Advice{
		French:     "Ce nœud compare les visages par dlib seul, et manque plus de personnes. Lancez « vigie models add reid-0095 ».",
		English:    "This node compares faces by dlib alone, and misses more listed persons. Run 'vigie models add reid-0095'.",
		Portuguese: "Este nó compara rostos só com dlib, e falha mais pessoas. Execute «vigie models add reid-0095».",
	}
)
