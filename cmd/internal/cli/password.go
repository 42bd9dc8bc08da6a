package cli

import "vigie/api/auth"

// OneTimePassword returns a random password that is easy to read aloud.
func OneTimePassword() (string, error) { return auth.DrawPassword() }
