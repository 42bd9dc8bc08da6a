package upkeep

import (
	"os"

	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	"vigie/node/config"
	"vigie/node/upkeep/backup"
)

// checkKeys checks that the key files are there and private, and whether they would protect a stolen disk.
func (d *doctor) checkKeys(c *config.Config) {
	sound := true
	for _, path := range seal.Files(c.Node.NodeKeyFile, c.Node.ClusterKeyFile) {
		if st, err := os.Stat(path); err != nil {
			sound = false
			d.fail("keys", "restore it from where you keep a copy; without it the data can't be read", "%v", err)
		} else if st.Mode().Perm()&0o077 != 0 {
			sound = false
			d.fail("keys", "chmod 600 "+path, "%s can be read by other users", path)
		}
	}
	if !sound {
		return
	}
	files := c.Node.NodeKeyFile + ", " + c.Node.ClusterKeyFile
	switch p, err := seal.Inspect(c.Node.NodeKeyFile, c.Node.ClusterKeyFile); {
	case err != nil:
		d.warn("keys", "run 'vigie doctor' as the node's user", "%v", err)
	case p == seal.ProtectionTPM:
		d.ok("keys", "%s: %s", files, p.Advice())
	default:
		d.warn("keys", p.Advice(), "%s", files)
	}
}

// checkBackup reports the age of the last verified backup that the node knows of.
func (d *doctor) checkBackup(c *config.Config) {
	const do = "the cluster makes one each night once it has an entry; 'vigie backup list' says what stands in the way"
	last, err := backup.ReadLast(c.Node.DataDir)
	switch age := readBackupClock(c).now.Sub(last.Taken).Abs(); {
	case err != nil:
		d.warn("backup", do, "%v", err)
	case last.Taken.IsZero():
		d.warn("backup", do, "no verified backup is known")
	case age > backup.MaxAge:
		d.warn("backup", do, "the last verified backup is %s old", cli.FormatDuration(age))
	default:
		d.ok("backup", "the last verified backup is %s old", cli.FormatDuration(age))
	}
}
