package list

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/plaintext"
)

func entryEditCmd(env *cli.Env) *cobra.Command {
	var file, reason string
	var set []string
	cmd := &cobra.Command{
		Use: "edit ID", Short: "Change an entry: --set, --file, or in your editor",
		Long: `Sends a JSON merge patch (RFC 7396): null clears a field, a list is replaced as a
whole. Without --set and --file the entry opens in $VISUAL or $EDITOR. The change is
refused when somebody else changed the entry meanwhile.

One parent is changed by --set 'parents={"mother":"Awa SY"}', which keeps the other;
the warnings by --set 'warnings=["armed","escape_risk"]'.`,
		Example: "  vigie entry edit SEN-0192… --set status=suspended\n  vigie entry edit SEN-0192… --set 'births=[{\"date\":\"1984-05\"}]'\n" +
			"  vigie entry edit SEN-0192… --file patch.json",
		Args: cli.ExactArgs(1, "the id of an entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c := env.Client()
			e, err := cli.Answer[client.Entry](c.GetEntry(cmd.Context(), args[0], &client.GetEntryParams{}))
			if err != nil {
				return err
			}
			patch, err := buildPatch(cmd.Context(), env, e, set, file)
			if err != nil {
				return err
			}
			var fields map[string]json.RawMessage
			if err := json.Unmarshal(patch, &fields); err != nil {
				return err
			}
			if reason != "" && fields != nil {
				if fields["reason"], err = json.Marshal(reason); err != nil {
					return err
				}
			}
			return patchEntry(cmd.Context(), env, c, e, fields)
		},
	}
	cmd.Flags().StringArrayVar(&set, "set", nil, "FIELD=VALUE; the value is JSON, or a plain text; may be repeated")
	cmd.Flags().StringVar(&reason, "reason", "", "why the entry changes, for its history")
	cmd.Flags().StringVar(&file, "file", "", "JSON merge patch, or - for standard input")
	return cmd
}

// patchEntry sends a merge patch for an entry as it was read, and prints what was written.
func patchEntry(ctx context.Context, env *cli.Env, c *client.Client, e *client.Entry, patch any) error {
	b, err := json.Marshal(patch)
	if err != nil {
		return err
	}
	isActive := e.Status == client.EntryStatusActive
	if isActive && bytes.Contains(b, []byte(`"suspended"`)) {
		stops := lookForStops(ctx, env, e.Id)
		tellStops(env, stops)
	}
	written, err := newDialogue(env).joinPersons(func(refuses bool) (*http.Response, error) {
		params := &client.UpdateEntryParams{IfMatch: formatETag(e.Revision), IdempotencyKey: cli.IdempotencyKey(), XRefuseConflicts: refuses}
		return c.UpdateEntryWithBody(ctx, e.Id, params, "application/merge-patch+json", bytes.NewReader(b))
	})
	if err != nil {
		return err
	}
	isPatched := func(field string) bool { return bytes.Contains(b, []byte(`"`+field+`"`)) }
	if isActive && slices.ContainsFunc([]string{"status", "names", "births", "sex", "nationalities", "parents", "documents"}, isPatched) {
		defer cli.TellWhomToCall(ctx, env)
	}
	return env.Print(written, func(w *cli.Printer) { writeWritten(w, written) })
}

// buildPatch returns the merge patch that the flags, or the user's editor, ask for.
func buildPatch(ctx context.Context, env *cli.Env, e *client.Entry, set []string, file string) ([]byte, error) {
	patch := map[string]json.RawMessage{}
	switch {
	case file != "" && len(set) > 0:
		return nil, cli.Usagef("give --set or --file, not both")
	case file != "":
		if err := readJSON(env, file, &patch); err != nil {
			return nil, err
		}
	case len(set) > 0:
		for _, kv := range set {
			k, v, ok := strings.Cut(kv, "=")
			if !ok {
				return nil, cli.Usagef("--set: use FIELD=VALUE")
			}
			if !json.Valid([]byte(v)) {
				v, err := readChoiceField(env, k, v)
				if err != nil {
					return nil, err
				}
				quoted, err := json.Marshal(v)
				if err != nil {
					return nil, err
				}
				patch[k] = json.RawMessage(quoted)
				continue
			}
			patch[k] = json.RawMessage(v)
		}
	default:
		return buildPatchInEditor(ctx, env, e)
	}
	b, err := json.Marshal(patch)
	if err != nil {
		return nil, err
	}
	return listfile.NormaliseJSON(b, env.Typed().Dates)
}

// buildPatchInEditor lets the user edit the entry and returns the changes as a merge patch.
func buildPatchInEditor(ctx context.Context, env *cli.Env, e *client.Entry) ([]byte, error) {
	editor := cmp.Or(env.Getenv("VISUAL"), env.Getenv("EDITOR"))
	if editor == "" {
		return nil, cli.Usagef("set $EDITOR, or say the change: --set FIELD=VALUE")
	}
	before, err := marshalEditable(e)
	if err != nil {
		return nil, err
	}
	before = plaintext.EscapeJSON(before) // The editor shows a stored control character as its code.
	dir, err := makeMemoryDir(env)
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir) // also removes the editor's swap and backup files
	name := filepath.Join(dir, "entry.json")
	if err := os.WriteFile(name, before, 0o600); err != nil {
		return nil, err
	}
	words := strings.Fields(editor)
	run := exec.CommandContext(ctx, words[0], append(words[1:], name)...)
	run.Stdin, run.Stdout, run.Stderr = env.In, env.Out, env.Err
	if err := run.Run(); err != nil {
		return nil, fmt.Errorf("the editor failed: %w", err)
	}
	after, err := env.ReadText(name)
	if err != nil {
		return nil, err
	}
	return diffMergePatch(before, after)
}

// makeMemoryDir makes a private folder, in memory if the system offers that: a disk would keep traces of the person's
// record.
func makeMemoryDir(env *cli.Env) (string, error) {
	for _, at := range []string{env.Getenv("XDG_RUNTIME_DIR"), "/dev/shm"} {
		if at == "" {
			continue
		}
		if dir, err := os.MkdirTemp(at, "vigie-entry-"); err == nil {
			return dir, nil
		}
	}
	dir, err := os.MkdirTemp("", "vigie-entry-")
	if err == nil {
		env.Tell("the entry lies in %s while you edit it: this machine has no folder in memory", dir)
	}
	return dir, err
}

// marshalEditable returns as JSON the fields of an entry that its owner may change.
func marshalEditable(e *client.Entry) ([]byte, error) {
	in := client.EntryInput{
		Category: e.Category, Action: e.Action, Status: client.EntryInputStatus(e.Status), Names: e.Names, Births: e.Births, Sex: e.Sex,
		Nationalities: e.Nationalities, Documents: e.Documents, Issued: e.Issued, ReviewBy: e.ReviewBy, ExpiresAt: e.ExpiresAt,
		ReleasableTo: e.ReleasableTo, Caveats: e.Caveats, Specimen: e.Specimen, DistinctFrom: e.DistinctFrom,
		Parents: e.Parents, Warnings: e.Warnings, Objects: e.Objects,
	}
	for d, text := range watchlist.ListDetails(watchlist.Details, e) {
		d.Set(&in, text)
	}
	return json.MarshalIndent(in, "", "  ")
}

// diffMergePatch returns the RFC 7396 patch that turns before into after. It compares top-level fields and the fields
// of nested objects.
func diffMergePatch(before, after []byte) ([]byte, error) {
	var a, b map[string]json.RawMessage
	if err := json.Unmarshal(before, &a); err != nil {
		return nil, err
	}
	if err := json.Unmarshal(after, &b); err != nil {
		return nil, fmt.Errorf("what you saved is not JSON: %w", err)
	}
	patch := map[string]json.RawMessage{}
	for k, v := range b {
		if sameJSON(a[k], v) {
			continue
		}
		patch[k] = v
		if bytes.HasPrefix(a[k], []byte("{")) && bytes.HasPrefix(v, []byte("{")) {
			// The node merges objects, so a field that was deleted from one must be named.
			inner, err := diffMergePatch(a[k], v)
			if patch[k] = inner; err != nil {
				delete(patch, k) // Only the order of its fields has changed.
			}
		}
	}
	for k := range a {
		if _, kept := b[k]; !kept {
			patch[k] = json.RawMessage("null")
		}
	}
	if len(patch) == 0 {
		return nil, errors.New("nothing was changed")
	}
	return json.Marshal(patch)
}

func sameJSON(a, b json.RawMessage) bool {
	var x, y bytes.Buffer
	return json.Compact(&x, a) == nil && json.Compact(&y, b) == nil && bytes.Equal(x.Bytes(), y.Bytes())
}

// readChoiceField reads the text of --set for a field that takes a choice. It returns the text of any other field as it is.
func readChoiceField(env *cli.Env, field, text string) (string, error) {
	choice, ok := map[string]cli.Choice{"category": categories, "action": actions, "status": openStatuses}[field]
	if !ok {
		return text, nil
	}
	typed := env.Typed()
	value := choice.Read(typed, "--set "+field, text)
	return value, typed.Err
}
