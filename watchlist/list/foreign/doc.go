// Package foreign reads the persons in other services' files: the UN Security Council's consolidated list (XML),
// FollowTheMoney entities and deltas (JSON lines), and ANSI/NIST-ITL transactions in binary and in INTERPOL's XML.
//
// Read tells the format by content. None of them says why Vigie should list somebody, so a Person has an identity and
// little more; package listfile chooses among them and supplies the rest. What a source says but an entry can't hold is
// kept among the facts and named in a warning. The package does no I/O.
package foreign
