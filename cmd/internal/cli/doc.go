// Package cli holds what the commands of vigie share. A command takes an *Env, asks a node through Env.Client and
// Answer, and prints through Env.Emit, which honours --json:
//
//	users, err := cli.Answer[client.UserList](env.Client().ListUsers(ctx, params))
//	if err != nil {
//		return err
//	}
//	return env.Emit(users, func(w io.Writer) { cli.Head(w, "LOGIN", "ROLE") })
//
// Commands use the streams and the environment of their Env only, so tests can run them in-process. They return errors
// and never exit: Env.Exit turns the error into a message and an exit code. The commands themselves are in the
// subpackages.
//
// The code in terminalpage.go, terminalscreen.go, terminaltable.go and terminalwrap.go lays text out for the width of a terminal. Fill a
// Page with rows and render it:
//
//	screen, _ := cli.DetectScreen(os.Stdout, os.Getenv)
//	page := &cli.Page{Screen: screen}
//	page.AddHead("LOGIN", "ROLE")
//	page.AddRow(cli.Plain, "awa", "officer")
//	fmt.Print(page.Render())
//
// Nothing is cut short and no word is split, so that ids and secrets can be copied. A word that is wider than the screen stands
// on a line of its own, which the terminal folds. A long command goes on after a backslash, as a shell reads it.
package cli
