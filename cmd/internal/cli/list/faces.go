package list

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// FacesCmd returns the commands about all stored photos.
func FacesCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("faces", "Check, repair and re-encode the stored photos",
		`Runs the photos of the list through the face engine again. Searches continue, and have
priority.`,
		facesCheckCmd(env), facesRepairCmd(env), facesReencodeCmd(env))
}

// faceAdvice says what each problem means, and what to do.
var faceAdvice = map[client.FaceFindingProblem]string{
	client.FaceFindingProblemUpsideDown:      "upside down: finds strangers, and not the person",
	client.FaceFindingProblemUpsideDownGroup: "upside down, and shows several faces: remove it, and enrol it again",
	client.FaceFindingProblemMissing:         "not checked: no node that answers has the photo",
	client.FaceFindingProblemRefused:         "not checked: the stored copy would not be enrolled; look at it, and enrol a better one",
	client.FaceFindingProblemOtherFace:       "no face on it gives the template: look at it, and enrol it again",
}

// checkedFace is a finding, with what became of its repair.
type checkedFace struct {
	client.FaceFinding
	// NewFaceID is the id of the upright face that took its place, and Error why there is none.
	NewFaceID string `json:"new_face_id,omitempty"`
	Error     string `json:"error,omitempty"`
}

// faceCheck is the result of 'faces check'.
type faceCheck struct {
	Checked    int           `json:"checked"`
	NoPhoto    int           `json:"no_photo"`
	UpsideDown int           `json:"upside_down"`
	Repaired   int           `json:"repaired"`
	Items      []checkedFace `json:"items"`
	// Next is where a check that broke off goes on.
	Next string `json:"next,omitempty"`
}

func facesCheckCmd(env *cli.Env) *cobra.Command {
	var (
		repair         bool
		reason, cursor string
	)
	cmd := &cobra.Command{
		Use: "check", Short: "List the photos that were enrolled upside down, and repair them on request", Args: cobra.NoArgs,
		Long: `Encodes every stored photo of your service's entries that have not ended. Lists the photos
that are upside down, or that do not match their stored template for another reason. Nothing
changes without --repair. A long list takes hours. If the check is interrupted, it prints
how to continue.`,
		Example: "  vigie faces check\n  vigie faces check --repair --reason 'enrolled upside down'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if repair != (reason != "") {
				return cli.Usagef("--repair and --reason go together: the reason is kept in each entry's history")
			}
			check := faceCheck{Items: []checkedFace{}, Next: cursor}
			err := check.run(cmd.Context(), env, reason)
			if err != nil && check.Checked == 0 {
				return err
			}
			if err == nil && repair && check.Repaired < check.UpsideDown {
				err = fmt.Errorf("%d photos that are upside down are not repaired", check.UpsideDown-check.Repaired)
			}
			return errors.Join(env.Emit(check, func(w io.Writer) { check.write(w, cmd, repair) }), err)
		},
	}
	cmd.Flags().BoolVar(&repair, "repair", false, "turn each photo that is upside down upright, and make its template again")
	cmd.Flags().StringVar(&reason, "reason", "", "why, with --repair")
	cmd.Flags().StringVar(&cursor, "cursor", "", "continue where an earlier check was interrupted")
	return cmd
}

// run checks page after page, and repairs if there is a reason.
func (k *faceCheck) run(ctx context.Context, env *cli.Env, reason string) error {
	c, bar := env.Client(), env.Progress(0, "photos checked")
	for {
		page, err := cli.Answer[client.FaceCheck](c.CheckFaces(ctx, &client.CheckFacesParams{Cursor: k.Next}))
		if err != nil {
			return err
		}
		for _, finding := range page.Items {
			k.add(ctx, c, finding, reason)
		}
		k.Checked, k.NoPhoto, k.Next = k.Checked+page.Checked, k.NoPhoto+page.NoPhoto, page.Next
		bar.Add(page.Checked)
		if k.Next == "" {
			return nil
		}
	}
}

// add counts a finding, and repairs it if it can be and there is a reason.
func (k *faceCheck) add(ctx context.Context, c *client.Client, finding client.FaceFinding, reason string) {
	item, repairable := checkedFace{FaceFinding: finding}, finding.Problem == client.FaceFindingProblemUpsideDown
	if repairable || finding.Problem == client.FaceFindingProblemUpsideDownGroup {
		k.UpsideDown++
	}
	if repairable && reason != "" {
		if w, err := repairFace(ctx, c, finding.EntryId, finding.FaceId, reason); err != nil {
			item.Error = err.Error()
		} else {
			item.NewFaceID, k.Repaired = w.Face.Id, k.Repaired+1
		}
	}
	k.Items = append(k.Items, item)
}

func (k *faceCheck) write(w io.Writer, cmd *cobra.Command, repair bool) {
	if len(k.Items) > 0 {
		cli.Head(w, "ENTRY", "FACE", "FINDING")
	}
	for _, item := range k.Items {
		switch {
		case item.NewFaceID != "":
			cli.Row(w, item.EntryId, item.FaceId, "repaired: now face "+item.NewFaceID)
		case item.Error != "":
			cli.Row(w, item.EntryId, item.FaceId, "NOT REPAIRED: "+item.Error)
		default:
			cli.Row(w, item.EntryId, item.FaceId, faceAdvice[item.Problem])
		}
	}
	cli.Rowf(w, "Photos checked: %d, upside down: %d, repaired: %d. Faces without a photo: %d.",
		k.Checked, k.UpsideDown, k.Repaired, k.NoPhoto)
	if !repair && k.UpsideDown > 0 {
		cli.Row(w, "Nothing was changed. Repair all with --repair --reason TEXT, or one with 'vigie faces repair'.")
	}
	cli.MoreRow(w, cmd, "cursor", k.Next)
}

func facesRepairCmd(env *cli.Env) *cobra.Command {
	reason := ""
	cmd := &cobra.Command{
		Use: "repair ID FACE", Short: "Repair one photo that was enrolled upside down",
		Args: cli.ExactArgs(2, "the ids of an entry and of a face, as 'vigie faces check' lists them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := repairFace(cmd.Context(), env.Client(), args[0], args[1], reason)
			if err != nil {
				return err
			}
			return env.Emit(f, func(w io.Writer) {
				cli.Row(w, "face", f.Face.Id)
				cli.Row(w, "revision", f.Revision)
			})
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why the photo is repaired")
	cli.RequireFlags(cmd, "--reason is required: it is kept in the entry's history", "reason")
	return cmd
}

func repairFace(ctx context.Context, c *client.Client, entry, face, reason string) (*client.FaceWritten, error) {
	return cli.Answer[client.FaceWritten](c.RepairFace(ctx, entry, face, client.ReasonInput{Reason: reason}))
}
