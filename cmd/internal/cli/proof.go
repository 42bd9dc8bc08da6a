package cli

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"vigie/api/client"
	"vigie/internal/hint"
)

// prover passes requests on. If the node wants a fresh proof of who is there, it asks for the password and sends the request again.
type prover struct {
	next client.HttpRequestDoer
	node *client.Client
	env  *Env
}

// Do implements client.HttpRequestDoer.
func (p *prover) Do(req *http.Request) (*http.Response, error) {
	res, err := p.next.Do(req)
	if err != nil || res.StatusCode != http.StatusForbidden || req.GetBody == nil {
		return res, err
	}
	const maxProblemBytes = 1 << 20
	refusal, err := io.ReadAll(io.LimitReader(res.Body, maxProblemBytes))
	if err := errors.Join(err, res.Body.Close()); err != nil {
		return nil, err
	}
	var problem client.Problem
	if json.Unmarshal(refusal, &problem) != nil || problem.Code != "proof_required" {
		res.Body = io.NopCloser(bytes.NewReader(refusal))
		return res, nil
	}
	password, err := p.env.ReadSecret(bufio.NewReader(p.env.In), "Your password, to confirm that it is you: ")
	if err == nil {
		err = Check(p.node.ConfirmPresence(req.Context(), client.PresenceInput{Password: password}))
	}
	if err != nil {
		return nil, hint.Wrap(err, "This needs your password again, and was not done. A program should use an API key.")
	}
	if req.Body, err = req.GetBody(); err != nil {
		return nil, err
	}
	return p.next.Do(req)
}
