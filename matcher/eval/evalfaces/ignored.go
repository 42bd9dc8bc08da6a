package evalfaces

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"vigie/watchlist"
)

// ignored counts what a folder holds beside photos at their place, by kind.
type ignored map[string]int

// What lies where nothing is read.
const (
	inFolder = "photos beside the groups' folders"
	inGroup  = "photos beside the persons' folders"
	inPerson = "folders in a person's folder"
)

func (g *ignored) add(kind string) {
	if *g == nil {
		*g = ignored{}
	}
	(*g)[kind]++
}

// file counts a file by the ending of its name; a photo by place, where it is out of
// place.
func (g *ignored) file(name, place string) {
	end := strings.ToLower(filepath.Ext(name))
	switch {
	case isPhoto(name):
		g.add(place)
	case end == "" || len(end) > 6:
		g.add("other files")
	default:
		g.add(end)
	}
}

func (g ignored) total() int {
	n := 0
	for _, k := range g {
		n += k
	}
	return n
}

// String lists the kinds: "2 .heic, 1 .txt".
func (g ignored) String() string {
	words := watchlist.Map(slices.Sorted(maps.Keys(g)), func(kind string) string { return fmt.Sprintf("%d %s", g[kind], kind) })
	return strings.Join(words, ", ")
}

// hint says what a folder without a single photo at its place seems to be.
func (g ignored) hint() string {
	switch {
	case g[inFolder] > 0:
		return fmt.Sprintf("%d photos lie in the folder itself: each goes into a folder of its person", g[inFolder])
	case g[inPerson] > 0:
		return fmt.Sprintf("%d folders lie where photos were expected: perhaps one of the folders in it is meant", g[inPerson])
	case g.total() > 0:
		return "there are " + g.String()
	}
	return "it holds no file"
}
