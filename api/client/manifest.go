package client

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
)

// ScreenManifest sends a manifest and collects the parts of the answer. After each part it calls progress, if that is not
// nil, with everything that has come so far.
//
// When the answer breaks off, ScreenManifest returns the travellers that have come together with the error. The result is nil
// when none has. A refusal by the node is an *Error.
func (c *Client) ScreenManifest(ctx context.Context, req ManifestRequest, progress func(*ManifestResult)) (*ManifestResult, error) {
	req.Stream = true
	res, err := c.MatchManifest(ctx, req)
	if err != nil || res.StatusCode != http.StatusOK {
		return Answer[ManifestResult](res, err)
	}
	defer res.Body.Close()
	var whole *ManifestResult
	lines := bufio.NewScanner(res.Body)
	lines.Buffer(nil, maxAnswer)
	for lines.Scan() {
		data, ok := bytes.CutPrefix(lines.Bytes(), []byte("data: "))
		if !ok {
			continue
		}
		part := new(ManifestResult)
		if err := json.Unmarshal(data, part); err != nil {
			return whole, fmt.Errorf("read a part of the answer: %w", errors.Join(lines.Err(), err))
		}
		if whole == nil {
			whole = part
		} else {
			whole.Travellers = append(whole.Travellers, part.Travellers...)
		}
		if progress != nil {
			progress(whole)
		}
	}
	if whole == nil || len(whole.Travellers) < whole.Persons {
		return whole, errors.Join(errors.New("the answer broke off"), lines.Err())
	}
	return whole, nil
}
