package search

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// photoResult is the result for one file under --json.
type photoResult struct {
	File    string              `json:"file"`
	Verdict client.PhotoVerdict `json:"verdict"`
}

// PhotoCmd returns the command 'vigie photo'.
func PhotoCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("photo", "Check the quality of photos before you use them", "", photoCheckCmd(env))
}

func photoCheckCmd(env *cli.Env) *cobra.Command {
	var enrol bool
	face := ""
	cmd := &cobra.Command{
		Use: "check FILE…", Short: "Show whether photos are good enough, and how to improve them",
		Long: `Asks a node to check each photo as for a search. With --enrol, the node uses the stricter
rules for an entry's photo. Nothing is searched and nothing is kept. The exit code is 1 when
a photo would be refused.`,
		Example: "  vigie photo check probe.jpg\n  vigie photo check portraits/*.jpg --enrol --json",
		Args:    cli.Args(cobra.MinimumNArgs(1), "at least one photo"),
		RunE: func(cmd *cobra.Command, args []string) error {
			photo := client.PhotoInput{}
			if face != "" {
				if len(args) != 1 {
					return cli.Usagef("--face goes with one photo")
				}
				var err error
				if photo.Face, err = cli.ParseBox(face); err != nil {
					return err
				}
			}
			params := &client.JudgePhotoParams{Use: "probe"}
			if enrol {
				params.Use = "reference"
			}
			c, err := env.Dial()
			if err != nil {
				return err
			}
			all := make([]photoResult, len(args))
			refused := false
			for i, path := range args {
				v, err := checkFileSize(path)
				if err != nil {
					return err
				}
				if v == nil {
					if photo.Image, err = cli.ReadPhoto(path); err != nil {
						return err
					}
					v, err = cli.Answer[client.PhotoVerdict](c.JudgePhoto(cmd.Context(), params, client.QualityRequest{Photo: photo}))
					if v, err = verdictIfUnreadable(v, err); err != nil {
						return fmt.Errorf("%s: %w", path, err)
					}
				}
				all[i] = photoResult{path, *v}
				refused = refused || !v.Accepted
			}
			return cli.FailIf(refused, env.Print(all, func(w *cli.Printer) { writeVerdicts(w, all) }))
		},
	}
	f := cmd.Flags()
	f.BoolVar(&enrol, "enrol", false, "use the stricter rules for an entry's photo")
	f.StringVar(&face, "face", "", "LEFT,TOP,RIGHT,BOTTOM: the face to use if the photo has several; the result lists them")
	return cmd
}

// checkFileSize returns the verdict on a file that is empty or too large for a node, and nil for any other file. A
// verdict, unlike an error, lets the command go on with the other files.
func checkFileSize(path string) (*client.PhotoVerdict, error) {
	st, err := os.Stat(path)
	if err != nil || st.IsDir() || st.Size() > 0 && st.Size() <= cli.MaxPhotoBytes {
		return nil, err
	}
	v := &client.PhotoVerdict{Code: watchlist.FaceCorrupt, Detail: "The file is empty."}
	if st.Size() > 0 {
		v.Code, v.Detail = watchlist.FaceImageTooLarge, fmt.Sprintf("The file has %d bytes; at most %d are accepted.",
			st.Size(), cli.MaxPhotoBytes)
	}
	a, _ := watchlist.PhotoAdvice(v.Code)
	v.Advice = client.Advice{Fr: a.French, En: a.English, Pt: a.Portuguese}
	return v, nil
}

// verdictIfUnreadable turns the node's refusal of a file that is no usable image into a verdict, so that the command
// goes on with the other files.
func verdictIfUnreadable(v *client.PhotoVerdict, err error) (*client.PhotoVerdict, error) {
	var refused *cli.ProblemError
	if !errors.As(err, &refused) {
		return v, err
	}
	switch refused.Code {
	case watchlist.FaceUnsupported, watchlist.FaceCorrupt, watchlist.FaceImageTooLarge:
		return &client.PhotoVerdict{Code: refused.Code, Detail: refused.Detail, Advice: refused.Advice}, nil
	}
	return nil, err
}

// writeVerdicts writes a line for each photo. For a single photo it adds the quality components.
func writeVerdicts(w *cli.Printer, all []photoResult) {
	w.Head("PHOTO", "VERDICT", "EYES PX", "FLAGS", "ADVICE")
	for _, x := range all {
		v := x.Verdict
		eyes := "-"
		if v.Quality.Measures != "" {
			eyes = fmt.Sprintf("%.0f", v.Quality.InterEyePx)
		}
		verdict := w.Text("accepted")
		if !v.Accepted {
			verdict = w.Text("REFUSED %s", w.Word(v.Code))
			if m := v.Measured; m.Component != "" {
				verdict += w.Text(" (%s %.3g, limit %.3g)", w.Word(m.Component), m.Value, m.Limit)
			}
		}
		cli.Row(w, x.File, verdict, eyes, cli.Dash(cli.Words(w.Language, v.Quality.Flags)), cli.Dash(w.Advice(v.Advice)))
		for _, b := range v.Boxes {
			cli.Row(w, "", w.Text("a face at %d,%d,%d,%d", b.Left, b.Top, b.Right, b.Bottom), "", "", "")
		}
	}
	if len(all) != 1 {
		return
	}
	for _, c := range all[0].Verdict.Quality.Components {
		w.Field("  "+c.Name, w.Text("%.4g, score %d", c.Value, c.Score), "", "", "")
	}
}
