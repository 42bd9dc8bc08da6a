package offline

import (
	"context"
	"path/filepath"
	"time"

	"vigie/node/audit"
	"vigie/node/audit/evidence"
)

// checkAuditCopies checks the chains of the other machines' audit logs.
func (c *checker) checkAuditCopies(ctx context.Context) error {
	begin, dir := time.Now(), c.paths.AuditCopies()
	names, err := evidence.ListFolders(dir)
	for _, name := range names {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if _, err := audit.Verify(filepath.Join(dir, name), c.nodeKey); err != nil {
			c.rep.Add(AuditCopyDamaged, c.rel(filepath.Join(dir, name)), 0, "%v", err)
		}
	}
	aside, _ := filepath.Glob(filepath.Join(dir, evidence.DamagedPrefix+"*"))
	for _, path := range aside {
		c.rep.Add(AuditCopyDamaged, c.rel(path), 0, "the node has set it aside")
	}
	if len(names) > 0 {
		c.rep.part("audit copies", len(names), "logs", begin)
	}
	return err
}
