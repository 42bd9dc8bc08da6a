package upkeep

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/klauspost/compress/gzhttp"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/upkeep/backup"
)

// GetBackups returns the state of the cluster's backups and, if asked, the files that each place has now.
func (h *Handler) GetBackups(ctx context.Context, req gen.GetBackupsRequestObject) (gen.GetBackupsResponseObject, error) {
	out, err := h.describeBackups()
	if err != nil || !req.Params.Places {
		return gen.GetBackups200JSONResponse(out), err
	}
	places, err := h.Node.Backups.ListPlaces(ctx)
	out.Places = wire.Map(places, placeOut)
	return gen.GetBackups200JSONResponse(out), err
}

func (h *Handler) describeBackups() (client.Backups, error) {
	service, to := h.Node.Backups, h.Node.Settings().Backup.To
	state, err := service.ReadState()
	recipients, last := service.ListRecipients(&state), &state.Last
	out := client.Backups{
		To: to, KeepS: int64(service.FindKeep().Seconds()), Recipients: append([]string{}, recipients...),
		HoldsKey: service.HoldsKey(&state),
		Pending:  state.Asked > state.Answered, Failure: state.Failure,
	}
	if state.Opened > 0 {
		out.OpenedAt = wire.TimeAt(state.Opened)
	}
	if last.Name != "" {
		out.Last = client.BackupFile{
			Name: last.Name, TakenAt: wire.TimeAt(last.Taken), Bytes: last.Bytes, Incomplete: last.Gaps > 0, Sha256: last.SHA256,
		}
		out.Sent = to != "" && last.SentTo == to
	}
	return out, err
}

func placeOut(p *backup.Place) client.BackupPlace {
	out := client.BackupPlace{Node: p.Node, Files: wire.Map(p.Files, func(f backup.File) client.BackupFile {
		return client.BackupFile{Name: f.Name, TakenAt: f.Taken.UTC(), Bytes: f.Bytes, Incomplete: f.HasGaps}
	})}
	if errors.Is(p.Err, context.DeadlineExceeded) {
		out.Problem = "it does not answer"
	} else if p.Err != nil {
		out.Problem = p.Err.Error()
	}
	return out
}

// MakeBackup has the leader make a backup now.
func (h *Handler) MakeBackup(ctx context.Context, _ gen.MakeBackupRequestObject) (gen.MakeBackupResponseObject, error) {
	if !h.Node.Backups.IsOn() {
		return nil, request.FailDetail("at_home", "An edge post needs no backup: its home can replace it without one.")
	}
	ctx, cancel := context.WithTimeout(ctx, h.WriteTimeout)
	defer cancel()
	if err := h.Node.Backups.Ask(ctx); err != nil {
		return nil, err
	}
	out, err := h.describeBackups()
	return gen.MakeBackup202JSONResponse(out), err
}

// FetchBackup streams a backup from wherever it lies. It stays encrypted.
func (h *Handler) FetchBackup(ctx context.Context, req gen.FetchBackupRequestObject) (gen.FetchBackupResponseObject, error) {
	place, file, err := h.Node.Backups.Find(ctx, req.Backup)
	if err != nil {
		return nil, err
	}
	request.CallOf(ctx).Event.Subject = file.Name
	return backupStream(func(w http.ResponseWriter) error {
		source := place.Open(ctx, file.Name)
		defer source.Close()
		content := bufio.NewReader(source)
		if _, err := content.Peek(1); err != nil {
			return err // Nothing is sent yet, so the client gets a problem.
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		w.Header().Set("Content-Length", strconv.FormatInt(file.Bytes, 10))
		w.Header().Set(gzhttp.HeaderNoCompression, "1")
		for left := file.Bytes; left > 0; left -= streamPiece {
			// Each piece has its own deadline. Where the connection has none, there is none to extend.
			_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(h.AnswerTimeout))
			if _, err := io.CopyN(w, content, min(left, streamPiece)); err != nil {
				return err
			}
		}
		return nil
	}), nil
}

const streamPiece = 256 << 10

// backupStream writes the answer. If it fails after the first byte, the server breaks the connection.
type backupStream func(http.ResponseWriter) error

// VisitFetchBackupResponse implements gen.FetchBackupResponseObject.
func (write backupStream) VisitFetchBackupResponse(w http.ResponseWriter) error { return write(w) }

// GetBackupKey returns the private key that the cluster has drawn, while it still holds that.
func (h *Handler) GetBackupKey(ctx context.Context, _ gen.GetBackupKeyRequestObject) (gen.GetBackupKeyResponseObject, error) {
	if err := h.PrepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	state, err := h.Node.Backups.ReadState()
	if err != nil {
		return nil, err
	}
	if state.Key == "" {
		return nil, request.FailDetail("not_found", "The cluster holds no private key of backups: it was taken, or never drawn here. "+
			"If it is lost, make another with 'vigie backup key', and put its public key into the setting backup.recipients.")
	}
	return gen.GetBackupKey200JSONResponse{Recipient: state.Recipient, File: backup.FormatKey(state.Recipient, state.Key)}, nil
}

// ConfirmBackupKey notes that the office keeps a key, and perhaps that it has opened a backup.
func (h *Handler) ConfirmBackupKey(
	ctx context.Context, req gen.ConfirmBackupKeyRequestObject,
) (gen.ConfirmBackupKeyResponseObject, error) {
	request.CallOf(ctx).Event.Changes = []string{"opened=" + strconv.FormatBool(req.Body.Opened)}
	ctx, cancel := context.WithTimeout(ctx, h.WriteTimeout)
	defer cancel()
	err := h.Node.Backups.ConfirmKey(ctx, req.Body.Recipient, req.Body.Opened)
	if errors.Is(err, backup.ErrOtherKey) {
		return nil, request.FailField("invalid", "/recipient", "unknown", err.Error()+": 'vigie backup list' shows their public keys")
	} else if err != nil {
		return nil, err
	}
	out, err := h.describeBackups()
	return gen.ConfirmBackupKey200JSONResponse(out), err
}
