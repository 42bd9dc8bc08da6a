package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"vigie/node/config"
)

// s3Store is a folder in a bucket.
type s3Store struct {
	client *minio.Client
	// prefix is "" or ends with a slash.
	bucket, prefix string
	progress       *progress
}

// connectS3 uses the given keys alone, so that no request goes to a cloud's metadata address. The connections end with ctx.
func connectS3(ctx context.Context, d Destination, p *progress) (store, error) {
	isSecure := d.Scheme == config.SchemeS3
	transport, err := minio.DefaultTransport(isSecure)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, transport.CloseIdleConnections)
	client, err := minio.New(d.Host, &minio.Options{
		Creds: credentials.NewStaticV4(d.User, strings.TrimSpace(d.Secret), ""), Secure: isSecure, Region: d.Region,
		Transport: transport, MaxRetries: 3,
	})
	bucket, prefix, _ := strings.Cut(d.Path[1:]+"/", "/")
	return s3Store{client, bucket, prefix, p}, err
}

// list names an upload that broke off as a partial file, since its parts stay until they are removed.
func (s s3Store) list(ctx context.Context) (map[string]int64, error) {
	sizes := map[string]int64{}
	for object := range s.client.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: s.prefix}) {
		if object.Err != nil {
			return nil, object.Err
		}
		sizes[strings.TrimPrefix(object.Key, s.prefix)] = object.Size
	}
	for upload := range s.client.ListIncompleteUploads(ctx, s.bucket, s.prefix, true) {
		if upload.Err == nil { // The key may lack the right to list them.
			sizes[strings.TrimPrefix(upload.Key, s.prefix)+partialSuffix] = upload.Size
		}
	}
	return sizes, ctx.Err()
}

func (s s3Store) put(ctx context.Context, name string, r io.Reader, size int64) error {
	_, err := s.client.PutObject(ctx, s.bucket, s.prefix+name, r, size, minio.PutObjectOptions{Progress: s.progress, SendContentMd5: true})
	if minio.ToErrorResponse(err).StatusCode >= http.StatusInternalServerError {
		return fmt.Errorf("write to the server, whose disk may be full: %w", err)
	}
	return err
}

func (s s3Store) get(ctx context.Context, name string, w io.Writer) error {
	object, err := s.client.GetObject(ctx, s.bucket, s.prefix+name, minio.GetObjectOptions{})
	if err != nil {
		return err
	}
	_, err = io.Copy(w, object)
	return errors.Join(err, object.Close())
}

func (s s3Store) remove(ctx context.Context, name string) error {
	if whole, isPartial := strings.CutSuffix(name, partialSuffix); isPartial {
		return s.client.RemoveIncompleteUpload(ctx, s.bucket, s.prefix+whole)
	}
	return s.client.RemoveObject(ctx, s.bucket, s.prefix+name, minio.RemoveObjectOptions{})
}
