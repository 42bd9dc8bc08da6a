package wrap

import "fmt"

// Error returns err as "doing: err", with its chain. It returns nil for nil.
func Error(err error, doing string) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", doing, err)
}

// Errorf is Error with a formatted text. Its arguments may be allocated on success too, so keep it off hot paths.
func Errorf(err error, format string, args ...any) error {
	if err == nil {
		return nil
	}
	return Error(err, fmt.Sprintf(format, args...))
}
