// Package listfile reads lists of wanted persons and of reported documents from files, for the CLI and the API alike.
//
// ReadEntries and ReadReports tell the format by content and need no mapping. They return the lines that can be written,
// the problems of the others, and how the file was read. CSV reads a table by a Mapping instead, and JSONLines reads
// Vigie's own form without supplying anything; both yield one Record or its Problems for each line.
//
// ReadEntries also reads the files of package exportfile, whose texts it does not interpret.
//
// A Problem names line, field, cause and remedy, and never the value, which is personal data. The package does no I/O.
//
// The code in foreign*.go reads the persons in other services' files: the UN Security Council's consolidated list (XML), FollowTheMoney
// entities and deltas (JSON lines), and ANSI/NIST-ITL transactions in binary and in INTERPOL's XML.
//
// ReadForeign tells the format by content. None of them says why Vigie should list somebody, so a ForeignPerson has an identity and little
// more; package listfile chooses among them and supplies the rest. What a source says but an entry can't hold is kept among the facts and
// named in a warning. The package does no I/O.
package listfile
