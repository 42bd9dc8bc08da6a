package cli

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"strings"

	"golang.org/x/term"

	"vigie/node/account"
)

// OneTimePassword returns a random password that is easy to read aloud.
func OneTimePassword() (string, error) { return account.DrawPassword() }

// ReadSecret asks for a secret without echo on a terminal, and otherwise reads one line of standard input.
func (e *Env) ReadSecret(lines *bufio.Reader, prompt string) (string, error) {
	if f, ok := e.In.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		defer e.progress.wipe()()
		fmt.Fprint(e.Err, e.Fit(e.Err, prompt))
		b, err := term.ReadPassword(int(f.Fd()))
		fmt.Fprintln(e.Err)
		return string(b), err
	}
	s, err := lines.ReadString('\n')
	if s = strings.TrimRight(s, "\r\n"); s == "" {
		return "", fmt.Errorf("no password on standard input: %w", errors.Join(err, errNeedOneLine))
	}
	return s, nil
}

var errNeedOneLine = errors.New("give it as one line")
