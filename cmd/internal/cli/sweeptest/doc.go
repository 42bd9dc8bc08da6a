// Package sweeptest sends every operation of the API's contract to real nodes. It has only tests.
//
// Each test starts a home, an edge post and a partner with package regiontest, and fills them with prisoners, clearances and a
// merged entry. The roles, planted values and seeds come from package apisweep. The valid request for each operation is in
// samples_test.go, and the checks that handlers make beyond the role are in conditions_test.go.
//
// Whatever a test sends, no answer may be a fault or show personal data to the wrong caller, and the nodes' logs, audit events and
// metrics may hold none.
package sweeptest
