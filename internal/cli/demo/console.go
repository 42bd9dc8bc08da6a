package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	"vigie/api/client"
	"vigie/api/console"
	"vigie/internal/cli"
)

// demoLogin is the account that the demonstration makes for the web console.
const demoLogin = "officer"

// openConsole makes an account that can sign in at once, and says where.
func (d *demo) openConsole(ctx context.Context) error {
	if !console.Built() {
		d.say("\nNo web console: this vigie was built without it (`make console`, which needs npm).")
		return nil
	}
	password, err := cli.OneTimePassword()
	if err != nil {
		return err
	}
	// must_change is true unless it is sent, and the typed request leaves false out.
	body, err := json.Marshal(map[string]any{"login": demoLogin, "password": password, "role": "officer", "post": "Demo", "must_change": false})
	if err != nil {
		return err
	}
	_, err = cli.Answer[client.UserWritten](d.admin[0].CreateUserWithBody(ctx, &client.CreateUserParams{IdempotencyKey: cli.IdempotencyKey()}, "application/json", bytes.NewReader(body)))
	if err != nil {
		return fmt.Errorf("create the console's account: %w", err)
	}
	d.title("The web console")
	d.say("   %s   login %s, password %s", d.cluster.URL(0), demoLogin, password)
	d.say("   The browser does not know this demo's CA: let it go on, or import the CA above.")
	return nil
}
