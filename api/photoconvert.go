package api

import (
	"context"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
)

// ConvertPhoto gives a photo of any accepted format as a small JPEG. Both live in this call alone.
func (s *service) ConvertPhoto(ctx context.Context, req gen.ConvertPhotoRequestObject) (gen.ConvertPhotoResponseObject, error) {
	var photo []byte
	var err error
	pointer := "/photo"
	if req.MultipartBody == nil {
		photo, pointer = req.JSONBody.Image, "/image"
	} else if photo, err = s.readPictureForm(req.MultipartBody); err != nil {
		return nil, err
	}
	converted, err := s.convertToJPEG(ctx, photo)
	if err != nil {
		return nil, pointAtPhoto(err, pointer)
	}
	return gen.ConvertPhoto200JSONResponse{Image: converted}, nil
}

// convertToJPEG has the photo process make an upright JPEG without metadata.
func (s *service) convertToJPEG(ctx context.Context, photo []byte) (converted []byte, err error) {
	if int64(len(photo)) > s.opt.MaxPhotoBytes {
		detail := "The file has more than " + strconv.Itoa(int(s.opt.MaxPhotoBytes)) + " bytes: send a smaller photo."
		return nil, &watchlist.FaceError{Code: watchlist.FaceImageTooLarge, Detail: detail}
	}
	err = s.usePageReader(ctx, func(pages PageReader) (err error) {
		converted, err = pages.ConvertToJPEG(ctx, photo)
		return err
	})
	return converted, err
}
