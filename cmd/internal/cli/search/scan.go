package search

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api"
	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/search"
)

func mrzScanCmd(env *cli.Env) *cobra.Command {
	portrait, local := "", false
	cmd := &cobra.Command{
		Use: "scan IMAGE", Short: "Read the MRZ in a photo or scan of a data page",
		Long: `Nothing is searched and nothing is kept. The page may be turned in any direction. Uncertain
characters are marked with ^: compare them with the document.

A node reads the picture. With --local, or when no node is set up, this program reads it
itself, and finds no portrait. The exit code is 1 when no zone is found or a check digit
is wrong. 'vigie match scan' reads and searches in one step.`,
		Example: "  vigie mrz scan passport.jpg --json\n  vigie mrz scan passport.jpg --portrait holder.jpg",
		Args:    cli.ExactArgs(1, "one picture"),
		RunE: func(cmd *cobra.Command, args []string) error {
			read := scanOnNode
			if link, err := env.ResolveLink(); local || err != nil && link.Server == "" && portrait == "" && !hasContextFile(env) {
				read = scanLocally
			}
			scan, err := read(cmd.Context(), env, args[0])
			if err != nil {
				return err
			}
			found := scan.Portrait
			scan.Portrait = nil // A face does not belong in a terminal's history.
			if err := env.Print(scan, func(w *cli.Printer) { writeScan(w, scan) }); err != nil {
				return err
			}
			wrong := slices.ContainsFunc(scan.Result.Checks, func(c client.MrzCheck) bool { return c.Status == "wrong" })
			return cli.FailIf(wrong, savePortrait(portrait, found))
		},
	}
	cmd.Flags().StringVar(&portrait, "portrait", "", "write the page's portrait to this JPEG file")
	cmd.Flags().BoolVar(&local, "local", false, "read the picture here, without a node")
	cmd.MarkFlagsMutuallyExclusive("local", "portrait")
	return cmd
}

// hasContextFile reports whether a context file was named or exists. A fault in it must be reported, not worked around.
func hasContextFile(env *cli.Env) bool {
	_, err := os.Stat(env.ContextPath())
	return err == nil || env.ContextPath() != env.DefaultContextPath()
}

func scanOnNode(ctx context.Context, env *cli.Env, path string) (*client.MrzScan, error) {
	picture, err := cli.ReadPhoto(path)
	if err != nil {
		return nil, err
	}
	return cli.Answer[client.MrzScan](env.Client().ScanMrz(ctx, client.MrzScanRequest{Image: picture}))
}

func scanLocally(ctx context.Context, _ *cli.Env, path string) (*client.MrzScan, error) {
	picture, err := cli.ReadPhoto(path)
	if err != nil {
		return nil, err
	}
	decoder, err := search.StartDecoder()
	if err != nil {
		return nil, err
	}
	defer decoder.Close()
	scan, err := decoder.ScanZone(ctx, picture)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	described, err := api.DescribeScan(scan, time.Now())
	return &described, err
}

// savePortrait writes a portrait to a file that only its owner can read. An empty path writes nothing.
func savePortrait(path string, portrait []byte) error {
	switch {
	case path == "":
		return nil
	case len(portrait) == 0:
		return hint.Wrap(errors.New("--portrait: no face was found above the zone"),
			"Take the whole page. An identity card has its portrait on the other side.")
	}
	return cli.WriteSecret(path, portrait)
}

func writeScan(w *cli.Printer, scan *client.MrzScan) {
	for i, line := range scan.Lines {
		cli.Row(w, w.Text("line %d", i+1), line)
		marks := []byte(strings.Repeat(" ", len(line)))
		for _, d := range scan.Doubts {
			if d.Line == i && d.Position >= 0 && d.Position < len(marks) {
				marks[d.Position] = '^'
			}
		}
		if slices.Contains(marks, '^') {
			cli.Row(w, "", string(marks))
		}
	}
	for _, d := range scan.Doubts {
		w.Field("DOUBT", describeDoubt(w.Language, d))
	}
	writeReading(w, &client.MrzReading{Result: scan.Result})
}

// describeDoubt words a doubt. Lines and places count from 1.
func describeDoubt(l cli.Language, d client.MrzDoubt) string {
	what := l.Text("is hard to see")
	if len(d.Others) > 0 {
		what = l.Text("may be %s", strings.Join(d.Others, l.Word(" or ")))
	}
	return l.Text("line %d, place %d: %s %s", d.Line+1, d.Position+1, d.Read, what)
}

func matchScanCmd(env *cli.Env, f *probeFlags) *cobra.Command {
	var live []string
	cmd := &cobra.Command{
		Use: "scan IMAGE", Short: "Search with the MRZ and the portrait in a picture of a data page",
		Long: `Reads the picture as 'vigie mrz scan' does, and searches the zone together with the page's
portrait. Where characters are doubtful, the other readings are searched too, and the
characters are named: compare them with the document.`,
		Example: "  vigie match scan passport.jpg --photo traveller.jpg --purpose border_check --reason 'primary inspection'",
		Args:    cli.ExactArgs(1, "one picture"),
		RunE: func(cmd *cobra.Command, args []string) error {
			req, err := f.request()
			if err != nil {
				return err
			}
			photos, err := readLivePhotos(cmd.Context(), env, live)
			if err != nil {
				return err
			}
			scan, err := scanOnNode(cmd.Context(), env, args[0])
			if err != nil {
				return err
			}
			for _, d := range scan.Doubts {
				env.Tell("Doubtful, compare with the document: %s.", describeDoubt(env.Language(), d))
			}
			req.Mrz = client.MrzInput{Lines: scan.Lines, OtherReadings: scan.OtherReadings, AcceptErrors: f.acceptErrors}
			if len(scan.Doubts) > 0 && len(scan.OtherReadings) == 0 {
				req.Mrz.OtherReadings = [][]string{scan.Lines} // The lead warns of doubts when it gets other readings.
			}
			if len(scan.Portrait) == 0 {
				env.Tell("No portrait was found on the page.")
				return runMatch(cmd.Context(), env, req, photos)
			}
			portrait := client.Picture{Source: client.PhotoInputSourceDocument, Bytes: scan.Portrait}
			err = runMatch(cmd.Context(), env, req, append(photos, portrait))
			if code := findRefusal(err, fmt.Sprintf("/photos/%d", len(photos))); code != "" {
				env.Tell("The page's portrait is left out of the search: %s.", env.Language().Word(code))
				return runMatch(cmd.Context(), env, req, photos)
			}
			return err
		},
	}
	addLivePhotoFlag(cmd, &live)
	cmd.Flags().BoolVar(&f.acceptErrors, "accept-errors", false, "search although check digits are wrong")
	return cmd
}

// findRefusal returns the code with which a node refused the part of a request at a pointer, or "".
func findRefusal(err error, pointer string) string {
	refused, ok := errors.AsType[*cli.ProblemError](err)
	if ok && slices.ContainsFunc(refused.Errors, func(f client.FieldProblem) bool { return strings.HasPrefix(f.Pointer, pointer) }) {
		return refused.Code
	}
	return ""
}

func addLivePhotoFlag(cmd *cobra.Command, files *[]string) {
	cmd.Flags().StringArrayVar(files, "photo", nil, "a photo of the person present, which is also compared with the portrait; up to three")
}

// readLivePhotos reads the photos of the person present, and leaves room for the document's portrait.
func readLivePhotos(ctx context.Context, env *cli.Env, files []string) ([]client.Picture, error) {
	if len(files) > 3 {
		return nil, cli.Usagef("--photo: give three at most, since the document's portrait is the fourth")
	}
	photos, err := readPicturesOf(client.PhotoInputSourceLive, files...)
	if err != nil {
		return nil, err
	}
	return photos, cli.FitPictures(ctx, env.Client(), photos)
}
