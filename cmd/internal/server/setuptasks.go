package server

import (
	"vigie/cluster/store/seal"
	"vigie/node/config"
	"vigie/watchlist"
)

// newStatusAdapter finds what only a start changes, and logs the tasks of the node's set-up.
func (s *server) newStatusAdapter(deadlines *deadlineCounter) *statusAdapter {
	protection, _ := seal.Inspect(s.conf.Node.NodeKeyFile, s.conf.Node.ClusterKeyFile) // warnOfKeyFiles tells of an error.
	tasks := listSetupTasks(s.conf, protection)
	for _, task := range tasks {
		s.log.Warn(task.English, "event", "setup_unsafe")
	}
	return &statusAdapter{server: s, deadlines: deadlines, keyFilesWarning: s.warnOfKeyFiles(), setupTasks: tasks}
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
