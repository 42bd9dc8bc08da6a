package area

import (
	"slices"

	"vigie/watchlist"
)

// Area is a group of nationalities.
type Area uint8

// The areas, from near to far.
const (
	// Unknown holds the entries without a nationality.
	Unknown Area = iota
	// Local is Senegal and its neighbours, whose names the table of spelling families describes.
	Local
	// Near is the rest of West Africa, and the countries on the routes to the north.
	Near
	// Far is the rest of the world.
	Far
	// Count is the number of areas.
	Count
)

// Unspecified is ICAO's code for an unspecified nationality. Here it stands for any of Far.
const Unspecified watchlist.Country = "XXX"

// LeastNationals is the number of entries from which a nationality shows which of its names are common. Fewer are often one family
// or one network.
const LeastNationals = 30

// Of returns the area of a nationality.
func Of(nationality watchlist.Country) Area {
	switch nationality {
	case "":
		return Unknown
	case "SEN", "GMB", "MLI", "GIN", "GNB", "MRT":
		return Local
	case "BEN", "BFA", "CIV", "CPV", "GHA", "LBR", "NER", "NGA", "SLE", "TGO", "CMR", "TCD", "DZA", "ESH", "LBY", "MAR", "TUN":
		return Near
	}
	return Far
}

// IsWestAfrican reports whether a nationality is Local, or Near and south of the Sahara.
func IsWestAfrican(nationality watchlist.Country) bool {
	isNorthern := slices.Contains([]watchlist.Country{"DZA", "ESH", "LBY", "MAR", "TUN"}, nationality)
	return Of(nationality) == Local || Of(nationality) == Near && !isNorthern
}

// FindNationality returns the nationality under which an entry's names are counted. A public list's person without one is taken
// for a distant one.
func FindNationality(e *watchlist.Entry) watchlist.Country {
	switch {
	case len(e.Nationalities) > 0:
		return e.Nationalities[0]
	case e.Source.IsPublic():
		return Unspecified
	}
	return ""
}

// GroupRare returns Unspecified for a distant nationality with few entries, and any other as it is. Travellers of all such
// nationalities share their thresholds, which bounds the number that a node computes.
func GroupRare(nationality watchlist.Country, entries int) watchlist.Country {
	if Of(nationality) == Far && entries < LeastNationals {
		return Unspecified
	}
	return nationality
}
