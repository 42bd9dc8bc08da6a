//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// TestE2ETypeScriptClient generates types from the contract that a node serves, with the generator's defaults. The guide's calls
// must compile with them, and work.
func TestE2ETypeScriptClient(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	models, faces := needFaces(t)
	modules, err := filepath.Abs(repoRoot + "/api/console/web/node_modules")
	must(t, err)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	dir := t.TempDir()
	must(t, os.Symlink(modules, filepath.Join(dir, "node_modules")))
	writeFile(t, filepath.Join(dir, "openapi.json"), call(t, c, 0, "GET", "/openapi.json", nil).body)
	writeFile(t, filepath.Join(dir, "client.mts"), readFile(t, "testdata/typescript_client.mts"))
	runOutside(t, dir, "node_modules/.bin/openapi-typescript", "openapi.json", "--output", "vigie.d.ts")
	runOutside(t, dir, "node_modules/.bin/tsc", "--strict", "--module", "nodenext", "--target", "es2022", "client.mts")

	writeFile(t, filepath.Join(dir, "portrait.jpg"), readFile(t, filepath.Join(faces, "profile-picture-1.jpg")))
	readKey := func(role string) string { return newKeyHolder(t, c, "--role", role).env["VIGIE_KEY"] }
	const start = `import { readFileSync } from 'node:fs'
import { run } from './client.mjs'
const [url, key, listKey, photo] = process.argv.slice(1)
await run(url, key, listKey, readFileSync(photo, 'base64'))`
	runOutside(t, dir, "env", "NODE_EXTRA_CA_CERTS="+c.Admin.CAFile, "node", "--input-type=module", "--eval", start,
		c.URL(0), readKey("officer"), readKey("keeper"), "portrait.jpg")
}
