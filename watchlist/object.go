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

// ObjectNotice tells the officer what an ObjectFinding means.
func ObjectNotice() Advice {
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
