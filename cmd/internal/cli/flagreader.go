package cli

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"vigie/watchlist/cell"
)

// Reader turns what a person typed for a flag into the form that the API takes. It leaves its error in t.
type Reader func(t *Typed, flag, text string) string

// readValue is the value of a flag that has a Reader.
type readValue struct {
	pflag.Value
	read Reader
}

// ReadFlags has the named flags rewritten by read before cmd, or one of its subcommands, runs. An empty flag stays empty.
func ReadFlags(cmd *cobra.Command, read Reader, flags ...string) {
	for _, name := range flags {
		f := cmd.Flag(name)
		if list, ok := f.Value.(pflag.SliceValue); ok && len(list.GetSlice()) == 0 {
			f.DefValue = "" // The help would show [] as the default of a type that pflag does not know.
		}
		f.Value = readValue{f.Value, read}
	}
}

// ReadArg is ReadFlags for the argument at an index, which errors call name. It returns cmd.
func (env *Env) ReadArg(cmd *cobra.Command, index int, name string, read Reader) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		t := env.Typed()
		args[index] = t.Read(read, name, args[index])
		if t.Err != nil {
			return t.Err
		}
		return run(cmd, args)
	}
	return cmd
}

// Read applies a reader. It refuses a word such as "none", which would turn a filter into no filter.
func (t *Typed) Read(read Reader, flag, text string) string {
	value := read(t, flag, strings.TrimSpace(text))
	if value == "" {
		t.fail(fmt.Errorf("%s: this names no value: give one, or leave it out", flag))
	}
	return value
}

// rewriteFlag checks the characters of a flag that was given, and applies its reader if it has one.
func (t *Typed) rewriteFlag(f *pflag.Flag) {
	name := "--" + f.Name
	v, hasLevel := f.Value.(readValue)
	if !hasLevel {
		v.Value = f.Value
	}
	texts := []string{v.String()}
	list, isList := v.Value.(pflag.SliceValue)
	if isList {
		texts = list.GetSlice()
	}
	t.fail(checkCharacters(name, strings.Join(texts, ",")))
	if !hasLevel || v.String() == "" {
		return
	}
	for i, text := range texts {
		texts[i] = t.Read(v.read, name, text)
	}
	if isList {
		t.fail(list.Replace(texts))
	} else {
		t.fail(v.Set(texts[0]))
	}
}

// AsUsageReader makes the errors of read end the program with ExitUsage.
func AsUsageReader(read Reader) Reader {
	return func(t *Typed, flag, text string) string {
		own := &Typed{Dates: t.Dates}
		value := own.Read(read, flag, text)
		if own.Err != nil {
			t.fail(AsUsage(own.Err))
		}
		return value
	}
}

// ReadDay reads a whole date as YYYY-MM-DD.
func ReadDay(t *Typed, flag, text string) string {
	if t.Day(flag, text, false).IsZero() {
		return ""
	}
	return t.Date(flag, text, true)
}

// ReadBirthDate reads a birth for a field that takes no range.
func ReadBirthDate(t *Typed, flag, text string) string {
	born := t.Birth(flag, text)
	if born.To != "" || born.Place != "" {
		t.check(flag, cell.ErrDateForm)
	}
	return born.Date
}

// ReadMonth reads a month as YYYY-MM.
func ReadMonth(t *Typed, flag, text string) string {
	date, err := t.Dates.Read(text)
	if err != nil || date.Month == 0 || date.Day != 0 {
		t.fail(Usagef("%s is a month, such as 2026-01", flag))
	}
	return date.String()
}

// ReadTime reads a day as YYYY-MM-DD, or a day with a time as RFC 3339. A time without a zone is in UTC.
func ReadTime(t *Typed, flag, text string) string {
	if clock, err := cell.ReadClock(text); err == nil && !clock.IsSet {
		return ReadDay(t, flag, text)
	}
	return t.Day(flag, text, false).Format(time.RFC3339Nano)
}

var originName = regexp.MustCompile(`^[A-Z]{1,3}$|^post/`)

// ReadOrigin reads the country of a cluster, or post/NAME. A code in capitals stands as it is, because a cluster may have any.
func ReadOrigin(t *Typed, flag, text string) string {
	if originName.MatchString(text) {
		return text
	}
	return t.Country(flag, text)
}
