package watchlist

import "vigie/internal/texts"

// ObjectKind says what an object is.
type ObjectKind string

// The kinds of object.
const (
	ObjectBoat    ObjectKind = "boat"
	ObjectVehicle ObjectKind = "vehicle"
	ObjectPhone   ObjectKind = "phone"
)

// MaxObjects is the most objects of an entry, and MaxObjectValue the most characters of each.
const (
	MaxObjects     = 20
	MaxObjectValue = 80
)

// Object is a boat, vehicle or phone that is linked to a person. Objects are lent and sold, so they identify nobody.
type Object struct {
	Kind ObjectKind `json:"kind" cbor:"1,keyasint"`
	// Value is a boat's name or registration, a number plate or a phone number, as it was written.
	Value string `json:"value" cbor:"2,keyasint"`
}

// ObjectFinding says that an object of the probe is linked to a listed person.
type ObjectFinding struct {
	// Searched is the probe's object, and Listed the same as the entry has it.
	Searched, Listed Object
	Entry            *Entry
}

// IsOwnerUnknown reports whether the entry has objects, and nothing by which a traveller could be compared with it. Such an entry
// is never a candidate, so nobody can be confirmed or held on it.
func (e *Entry) IsOwnerUnknown() bool { return len(e.Objects) > 0 && !e.identifiesPerson() }

func (e *Entry) identifiesPerson() bool {
	return len(e.Names) > 0 || len(e.Documents) > 0 || e.CountEncodedFaces() > 0
}

// ObjectNotice tells the officer what an ObjectFinding means, given the part of the entry that he is shown.
func ObjectNotice(shown *Entry) Advice {
	if len(shown.Names) == 0 {
		return texts.Get("lead.object_unnamed")
	}
	return texts.Get("lead.object")
}

func (c *checker) objects(list []Object) {
	c.count("/objects", len(list), MaxObjects)
	for i, o := range list {
		c.in("/objects", i)
		oneOf(c, "/kind", o.Kind, ObjectBoat, ObjectVehicle, ObjectPhone)
		c.text("/value", o.Value, MaxObjectValue, true)
		c.visible("/value", o.Value)
	}
	c.out()
}
