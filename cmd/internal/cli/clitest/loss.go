package clitest

import (
	"os"
	"path/filepath"

	"vigie/api/client"
	"vigie/cmd/internal/cli/upkeep"
)

// Backup is a backup file with the key that opens it.
type Backup struct{ file, keyFile string }

// BackUp makes a backup of the running node.
func (n *Node) BackUp() Backup {
	n.t.Helper()
	dir := n.t.TempDir()
	backup := Backup{file: filepath.Join(dir, "backup.vigie"), keyFile: filepath.Join(dir, "backup.key")}
	user := NewUser(n.t, upkeep.BackupCmd)
	var key struct{ Recipient string }
	user.Decode(&key, "backup", "key", "--out", backup.keyFile)
	user.OK("backup", "--config", n.configFile, "--to", backup.file, "--recipient", key.Recipient)
	return backup
}

// Restore destroys the node, and runs a new cluster from a backup on the same addresses. The sessions are gone afterwards.
// API, ContextFile and CAFile then belong to the new cluster.
func (n *Node) Restore(backup Backup) {
	n.t.Helper()
	n.stop()
	for _, path := range []string{n.dataDir, n.ContextFile, n.CAFile} {
		must(n.t, os.RemoveAll(path))
	}
	NewUser(n.t, upkeep.RestoreCmd).Decode(&n.Admin, "restore", backup.file, "--identity", backup.keyFile,
		"--config", n.configFile, "--context", n.ContextFile, "--reason", "fire", "--keep-access")
	n.start()
}

// CopyData returns the data folder of a voter that falls behind now. A sole voter cannot be recovered, so a second voter joins,
// the node stops for a copy of its folder, and the second voter is removed again. To the copy, that voter is lost.
func (n *Node) CopyData() (dir string) {
	n.t.Helper()
	operator := NewUser(n.t, upkeep.TokenCmd, upkeep.ClusterCmd)
	operator.Env["VIGIE_CONTEXT"] = n.ContextFile
	stopVoter := n.addVoter(operator)
	defer stopVoter()

	dir = filepath.Join(n.t.TempDir(), "data")
	n.stop()
	must(n.t, os.Rename(n.dataDir, dir))
	n.fillDataFolder(dir)
	n.start()
	n.await("the second voter is removed", func() bool {
		operator.Run("cluster", "remove", secondVoter, "--yes")
		return n.countVoters() == 1
	})
	return dir
}

const secondVoter = "node2"

// addVoter runs a second voter until stop is called.
func (n *Node) addVoter(operator *User) (stop func()) {
	var made struct{ Token string }
	operator.Decode(&made, "token", "create", "--role", "voter")
	dir := n.t.TempDir()
	configFile := filepath.Join(dir, "vigie.yaml")
	NewUser(n.t, upkeep.JoinCmd).OK("join", "--token", made.Token, "--config", configFile, "--data-dir", filepath.Join(dir, "data"),
		"--name", secondVoter, "--api", reserveAddr(n.t), "--cluster", reserveAddr(n.t),
		"--set", "faces.engine=off", "--set", "faces.second.recipe=", "--set", "log.level=error")
	stop = n.serve(configFile)
	n.t.Cleanup(stop)
	n.await("the second node votes", func() bool { return n.countVoters() == 2 })
	return stop
}

// countVoters returns 0 if the node does not answer.
func (n *Node) countVoters() (count int) {
	status, err := client.Answer[struct{ Members []client.Member }](n.API.GetCluster(n.t.Context()))
	if err != nil {
		return 0
	}
	for _, member := range status.Members {
		if member.Voting {
			count++
		}
	}
	return count
}

// fillDataFolder copies dir to the data folder. It keeps the permissions, because a node refuses keys that others can read.
func (n *Node) fillDataFolder(dir string) {
	must(n.t, os.CopyFS(n.dataDir, os.DirFS(dir)))
	must(n.t, filepath.Walk(dir, func(path string, info os.FileInfo, err error) error {
		if err != nil {
			return err
		}
		return os.Chmod(n.dataDir+path[len(dir):], info.Mode().Perm())
	}))
}

// Recover destroys the node, and runs in its place a folder from CopyData, after 'vigie recover'. That uses the folder up.
func (n *Node) Recover(dir string) {
	n.t.Helper()
	n.stop()
	must(n.t, os.RemoveAll(n.dataDir))
	must(n.t, os.Rename(dir, n.dataDir))
	user := NewUser(n.t, upkeep.RecoverCmd)
	var plan struct{ Confirm string }
	user.Decode(&plan, "recover", "--config", n.configFile)
	user.OK("recover", "--config", n.configFile, "--reason", "fire", "--confirm", plan.Confirm, "--keep-access")
	n.start()
}
