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
	// FollowsHome tells that this is an edge post whose home decides the rows for posts.
	FollowsHome bool

	file *Config
}

// Apply lays the cluster's settings over those of the file, which counts alone while the cluster has none. fromHome is what an edge
// post's home has sent. A value that nobody at home has chosen gives way to a safer one that the post has of its own.
func (c *Config) Apply(stored *watchlist.Settings, fromHome map[string]watchlist.Setting) *InForce {
	in := &InForce{
		Settings: new(c.Settings), Sources: map[string]watchlist.Setting{}, Stored: stored, FollowsHome: len(fromHome) > 0, file: c,
	}
	for _, r := range Rows {
		source, isOwn := stored.Values[r.Key]
		if stored.Revision == 0 {
			source, isOwn = watchlist.Setting{Value: r.Format(&c.Settings)}, true
		} else if !isOwn {
			source.Value = r.Default
		}
		if home, isSent := fromHome[r.Key]; isSent && r.ForPosts {
			if home.By == "" && isOwn {
				home.Value = r.chooseSafer(home.Value, source.Value)
			}
			home.Original = source.Original
			source = home
		}
		_ = r.Parse(in.Settings, source.Value) // Only a later release writes what this one can't read. The file's value then stays.
		in.Sources[r.Key] = source
	}
	c.completeSignIn(&in.SignIn)
	return in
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
	// IsOutdated tells that the line only repeats the default or the original value, in whose place somebody has chosen another.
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
		isOutdated := source.By != "" && (inFile == r.Default || inFile == source.Original)
		lines = append(lines, Overruled{Key: r.Key, InFile: r.Show(inFile), InForce: r.Show(inForce), IsOutdated: isOutdated})
	}
	return lines
}
