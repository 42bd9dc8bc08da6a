package watchlist

import (
	"errors"
	"regexp"
	"strconv"
	"time"

	"vigie/internal/texts"
)

const (
	day  = 24 * time.Hour
	year = 365 * day
	// longest keeps a period far from the overflow of time.Duration.
	longest = 200 * year
	// shortestPlausible is the least retention that leaves time to notice a wrong ending.
	shortestPlausible = 7 * day
)

var daysOrYears = regexp.MustCompile(`^(\d+)([dy])$`)

// ParsePeriod reads a whole number of days or years, such as 30d or 5y, or whatever time.ParseDuration reads. A year has 365 days.
func ParsePeriod(text string) (time.Duration, error) {
	found := daysOrYears.FindStringSubmatch(text)
	if found == nil {
		return time.ParseDuration(text)
	}
	unit := day
	if found[2] == "y" {
		unit = year
	}
	count, err := strconv.ParseInt(found[1], 10, 64)
	if err != nil || count > int64(longest/unit) {
		return 0, errors.New("longer than 200 years")
	}
	return time.Duration(count) * unit, nil
}

// FormatPeriod writes a period as ParsePeriod reads it, in the largest unit that it is a whole number of.
func FormatPeriod(period time.Duration) string {
	units := []struct {
		length time.Duration
		name   string
	}{{year, "y"}, {day, "d"}, {time.Hour, "h"}, {time.Minute, "m"}}
	for _, unit := range units {
		if period > 0 && period <= longest && period%unit.length == 0 {
			return strconv.FormatInt(int64(period/unit.length), 10) + unit.name
		}
	}
	return period.String()
}

// WarnOfRetention says what an implausibly short retention.ended will erase. For any other, the advice is empty.
func WarnOfRetention(ended time.Duration) Advice {
	if ended == 0 || ended >= shortestPlausible {
		return Advice{}
	}
	hours := int(ended.Hours())
	return texts.Get("setup.short_retention", hours)
}
