package wire

import (
	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/object"
)

// ObjectIn converts a boat, vehicle or phone.
func ObjectIn(o client.LinkedObject) watchlist.Object {
	return watchlist.Object{Kind: watchlist.ObjectKind(o.Kind), Value: object.Clean(o.Value)}
}

func objectOut(o watchlist.Object) client.LinkedObject {
	return client.LinkedObject{Kind: client.ObjectKind(o.Kind), Value: o.Value}
}

// editableObjectsOut keeps nil and an empty list apart: in an input, only the second removes an entry's objects.
func editableObjectsOut(objects []watchlist.Object) []client.LinkedObject {
	if objects == nil {
		return nil
	}
	return Map(objects, objectOut)
}

// ObjectFindingOut converts an object with the person whom it is linked to. It leaves out the entry's action, which is not
// meant for whoever has the object.
func ObjectFindingOut(o watchlist.Object, e *watchlist.Entry, limited client.Limited) client.ObjectFinding {
	return client.ObjectFinding{
		Object: objectOut(o), EntryId: string(e.ID), Origin: OriginOut(e.Origin), Category: client.Category(e.Category),
		Names: Map(e.Names, nameOut), Births: Map(e.Births, BirthOut), Warnings: CastAll[client.SafetyWarning](e.Warnings),
		Caveats: e.Caveats, Contact: e.Contact, Specimen: e.Specimen, Limited: limited, Notice: AdviceOut(watchlist.ObjectNotice(e)),
	}
}
