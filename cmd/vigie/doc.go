// Command vigie is a node of a replicated watchlist, and the tool that runs and queries such nodes. Start with `vigie
// demo`, which shows everything on one machine; `vigie help` lists the other commands.
//
// # Structure
//
// cmd/internal/cli/root builds the root command from the command groups under cmd/internal/cli. The node itself is wired in
// cmd/internal/server.
//
// # Exit codes
//
// The exit code is 0 on success. It is 1 on failure, and standard error then says why and what to do next. It is 2 if
// the command line or the configuration file is wrong, and nothing was done.
package main
