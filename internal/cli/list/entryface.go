package list

import (
	"context"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
)

func faceAddCmd(env *cli.Env) *cobra.Command {
	face := ""
	cmd := &cobra.Command{
		Use: "face-add ID PHOTO", Short: "Add a photo to an entry", Args: cli.ExactArgs(2, "the id of an entry and a photo"),
		RunE: func(cmd *cobra.Command, args []string) error {
			b, err := cli.ReadPhoto(args[1])
			if err != nil {
				return err
			}
			photo := client.PhotoInput{Image: b}
			if face != "" {
				if photo.Face, err = cli.ParseBox(face); err != nil {
					return err
				}
			}
			c := env.Client()
			f, err := cli.Answer[client.FaceWritten](c.AddFace(cmd.Context(), args[0], &client.AddFaceParams{IdempotencyKey: cli.IdempotencyKey()},
				client.FaceInput{Photo: photo}))
			if err != nil {
				return err
			}
			return env.Print(f, func(w *cli.Printer) {
				w.Field("face", f.Face.Id)
				w.Fieldf("quality", "eyes %.0f px apart %s", f.Face.Quality.InterEyePx, cli.Words(w.Language, f.Face.Quality.Flags))
				if advice := w.Advice(f.Face.Quality.Advice); advice != "" {
					w.Field("advice", advice)
				}
				w.Field("revision", f.Revision)
				writeWarnings(w, f.Warnings)
			})
		},
	}
	cmd.Flags().StringVar(&face, "face", "", "LEFT,TOP,RIGHT,BOTTOM: which of several faces, as the refusal listed them")
	return cmd
}

func faceRemoveCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "face-rm ID FACE", Short: "Remove a photo and its template from an entry",
		Args: cli.ExactArgs(2, "the ids of an entry and of a face"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c := env.Client()
			e, err := cli.Answer[client.Entry](c.GetEntry(cmd.Context(), args[0], &client.GetEntryParams{}))
			if err != nil {
				return err
			}
			w, err := cli.Answer[client.EntryWritten](c.RemoveFace(cmd.Context(), e.Id, args[1],
				&client.RemoveFaceParams{IfMatch: formatETag(e.Revision), IdempotencyKey: cli.IdempotencyKey()}))
			if err != nil {
				return err
			}
			return printWritten(env, w)
		},
	}
}

// sendFace adds a photo to an entry.
func sendFace(ctx context.Context, c *client.Client, entry string, photo []byte, key string) (*client.FaceWritten, error) {
	return cli.Answer[client.FaceWritten](c.AddPhoto(ctx, entry, &client.AddFaceParams{IdempotencyKey: key}, photo))
}

// writeWarnings prints the warnings about a write that succeeded.
func writeWarnings(w *cli.Printer, warnings []client.Warning) {
	for _, x := range warnings {
		w.Fieldf("WARNING", "%s: %s", x.Pointer, w.SentenceOr(x.Detail, x.Code))
	}
}
