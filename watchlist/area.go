package watchlist

import (
	"slices"
)

// Area is a group of nationalities.
type Area uint8

// The areas, from near to far.
const (
	// AreaUnknown holds the entries without a nationality.
	AreaUnknown Area = iota
	// AreaLocal is Senegal and its neighbours, whose names the table of spelling families describes.
	AreaLocal
	// AreaNear is the rest of West Africa, and the countries on the routes to the north.
	AreaNear
	// AreaFar is the rest of the world.
	AreaFar
	// AreaCount is the number of areas.
	AreaCount
)

// UnspecifiedNationality is ICAO's code for an unspecified nationality. Here it stands for any of Far.
const UnspecifiedNationality Country = "XXX"

// LeastNationals is the number of entries from which a nationality shows which of its names are common. Fewer are often one family
// or one network.
const LeastNationals = 30

// FindArea returns the area of a nationality.
func FindArea(nationality Country) Area {
	switch nationality {
	case "":
		return AreaUnknown
	case "SEN", "GMB", "MLI", "GIN", "GNB", "MRT":
		return AreaLocal
	case "BEN", "BFA", "CIV", "CPV", "GHA", "LBR", "NER", "NGA", "SLE", "TGO", "CMR", "TCD", "DZA", "ESH", "LBY", "MAR", "TUN":
		return AreaNear
	}
	return AreaFar
}

// IsWestAfrican reports whether a nationality is Local, or Near and south of the Sahara.
func IsWestAfrican(nationality Country) bool {
	isNorthern := slices.Contains([]Country{"DZA", "ESH", "LBY", "MAR", "TUN"}, nationality)
	return FindArea(nationality) == AreaLocal || FindArea(nationality) == AreaNear && !isNorthern
}

// FindNationality returns the nationality under which an entry's names are counted. A public list's person without one is taken
// for a distant one.
func FindNationality(e *Entry) Country {
	switch {
	case len(e.Nationalities) > 0:
		return e.Nationalities[0]
	case e.Source.IsPublic():
		return UnspecifiedNationality
	}
	return ""
}

// GroupRareNationality returns Unspecified for a distant nationality with few entries, and any other as it is. Travellers of all such
// nationalities share their thresholds, which bounds the number that a node computes.
func GroupRareNationality(nationality Country, entries int) Country {
	if FindArea(nationality) == AreaFar && entries < LeastNationals {
		return UnspecifiedNationality
	}
	return nationality
}
