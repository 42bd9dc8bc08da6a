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
package cli
