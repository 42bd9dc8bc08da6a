package list

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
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
			params := &client.AddFaceParams{IdempotencyKey: cli.IdempotencyKey(), XKeepPictures: true}
			reply := cli.Receive[client.FaceWritten](env.Client().AddFace(cmd.Context(), args[0], params, client.FaceInput{Photo: photo}))
			return reply.Print(env, func(w *cli.Printer, f *client.FaceWritten) {
				w.Field("face", f.Face.Id)
				if f.Face.Model != watchlist.PictureOnly {
					w.Fieldf("quality", "eyes %.0f px apart %s", f.Face.Quality.InterEyePx, cli.Words(w.Language, f.Face.Quality.Flags))
				}
				if len(f.Warnings) == 0 {
					w.OptionalField("advice", w.Advice(f.Face.Quality.Advice))
				}
				w.Field("revision", f.Revision)
				writeWarnings(w, f.Warnings)
			})
		},
	}
	cmd.Flags().StringVar(&face, "face", "",
		"LEFT,TOP,RIGHT,BOTTOM: the face to use if the photo has several; the error message lists them")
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
			params := &client.RemoveFaceParams{IfMatch: formatETag(e.Revision), IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.EntryWritten](c.RemoveFace(cmd.Context(), e.Id, args[1], params))
			if reply.Err == nil {
				defer cli.TellWhomToCall(cmd.Context(), env)
			}
			return reply.Print(env, writeWritten)
		},
	}
}

// writeWarnings prints the warnings about a write that succeeded.
func writeWarnings(w *cli.Printer, warnings []client.Warning) {
	for _, x := range warnings {
		text := w.SentenceOr(x.Detail, x.Code)
		if a, ok := watchlist.PhotoAdvice(x.Code); ok {
			text = w.Say(a)
		}
		w.Fieldf("WARNING", "%s: %s", x.Pointer, text)
	}
}
