package entrytest

import _ "embed"

// FullInput is the JSON that the command line sends for the entry of MakeFull. One test checks that the importer writes it, and
// another that the API reads every field from it.
//
//go:embed fullinput.json
var FullInput []byte
