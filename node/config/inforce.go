package config

import (
	"maps"

	"vigie/watchlist"
)

// InForce is the settings that count at one node, and where they come from. It never changes.
type InForce struct {
	*Settings
	// Sources has the value of each row, and who chose it.
	Sources map[string]watchlist.Setting
	Stored  *watchlist.Settings
	// Home is nil unless the node is an edge post.
	Home *watchlist.Home

	file *Config
}

// Apply returns the settings in force at the node of this file. A member goes by those that its cluster has stored, and by its file
// only while there are none. An edge post, which may have no administrator, goes by its home and otherwise by its file.
func (c *Config) Apply(stored *watchlist.Settings, home *watchlist.Home) *InForce {
	in := &InForce{Settings: new(c.Settings), Sources: map[string]watchlist.Setting{}, Stored: stored, Home: home, file: c}
	for _, r := range Rows {
		source := in.findSource(r)
		_ = r.Parse(in.Settings, source.Value) // Only a later release writes what this one can't read. The file's value then stays.
		in.Sources[r.Key] = source
	}
	c.completeSignIn(&in.SignIn)
	return in
}

func (in *InForce) findSource(r *Row) watchlist.Setting {
	inFile := r.Format(&in.file.Settings)
	isUpgraded := in.Stored.Revision == 0
	if in.FollowsHome(r) {
		// Until somebody at home chooses a value, a safer one stays that the post states, or had before its upgrade.
		source := in.Home.Settings[r.Key]
		if _, isStated := in.file.stated[r.Key]; source.By == "" && (isStated || isUpgraded) {
			source.Value = r.chooseSafer(source.Value, inFile)
		}
		return source
	}
	if in.Home != nil || isUpgraded {
		return watchlist.Setting{Value: inFile}
	}
	if source, isStored := in.Stored.Values[r.Key]; isStored {
		return source
	}
	return watchlist.Setting{Value: r.Default}
}

// FollowsHome reports whether the node is an edge post whose home has sent a value for the row. A home of release 1.5.0 sends none.
func (in *InForce) FollowsHome(r *Row) bool {
	return r.ForPosts && in.Home != nil && in.Home.Settings[r.Key].Value != ""
}

// ListForPosts returns what a home sends its edge posts, or nil while it has no settings. No name of a person goes with it.
func ListForPosts(stored *watchlist.Settings) map[string]watchlist.Setting {
	if stored.Revision == 0 {
		return nil
	}
	sent := map[string]watchlist.Setting{}
	for _, r := range Rows {
		if !r.ForPosts {
			continue
		}
		switch own, isStored := stored.Values[r.Key]; {
		case !isStored:
			sent[r.Key] = watchlist.Setting{Value: r.Default}
		case own.By == "":
			sent[r.Key] = watchlist.Setting{Value: own.Value}
		default:
			sent[r.Key] = watchlist.Setting{Value: own.Value, By: watchlist.ByHome, At: own.At}
		}
	}
	return sent
}

// ListStated returns the cluster's settings that the file states, by key.
func (c *Config) ListStated() map[string]string {
	stated := map[string]string{}
	maps.Copy(stated, c.stated)
	return stated
}

// Overruled is a line of a node's file that does not count, because the cluster has another value.
type Overruled struct {
	Key, InFile, InForce string
	// IsOutdated tells that the line only repeats the default or the original value, in whose place a person or the home has put another.
	// Any other line may be a wish that nobody has heard.
	IsOutdated bool
}

// ListOverruled returns the lines of the node's file that disagree with the settings in force.
func (in *InForce) ListOverruled() (lines []Overruled) {
	for _, r := range Rows {
		inFile, isStated := in.file.stated[r.Key]
		inForce, source := r.Format(in.Settings), in.Sources[r.Key]
		if !isStated || inFile == inForce {
			continue
		}
		isDecided := source.By != "" || in.Home != nil
		isOutdated := isDecided && (inFile == r.Default || inFile == source.Original)
		lines = append(lines, Overruled{Key: r.Key, InFile: r.Show(inFile), InForce: r.Show(inForce), IsOutdated: isOutdated})
	}
	return lines
}
