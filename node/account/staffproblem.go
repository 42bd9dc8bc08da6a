package account

// StaffProblem is why a sheet is not imported.
type StaffProblem struct {
	// Line is 0 for the whole file, and Column is "" for the whole row.
	Line                 int
	Column, Code, Detail string
}

// details has the cause and the remedy of each problem.
var details = map[string]string{
	"no_headers":      "no row has the headers: write Login and at least one of Name, Role, Post and Status above the columns",
	"which_sheet":     "it is not clear which sheet holds the staff: choose one",
	"column_twice":    "two columns say the same thing: delete or rename one",
	"struck":          "the row is struck through or hidden: give it the status disabled, or delete it, or show it plainly",
	"remark":          "a remark says that the person has left: write active or disabled under Status",
	"login":           "a login has 2 to 64 Latin letters, digits and . _ @ + ' -, without spaces: correct it",
	"name":            "the name is damaged, has brackets or has more than 80 characters: type it again",
	"role":            "this is not a role: write officer, supervisor, administrator, keeper or auditor",
	"status":          "the status is unknown or contradictory: write active or disabled, or nothing to leave it as it is",
	"yes_or_no":       "write yes, no or nothing",
	"duplicate":       "another row has the same login: keep one row a person, and give each person a login of their own",
	"look_alike":      "another account has this login but for accents or leading zeros: write it the same way, or add an initial",
	"other_name":      "this login's account has another name: choose another login, or correct the account's name first",
	"no_account":      "no account has this login, but an enabled one has this name: correct the login, or delete the row",
	"unknown_post":    "no post has this name: correct it, add the edge post first, or declare it as a new post without a machine",
	"unknown_service": "no account or rule has this service: correct it, or create the service's first account by hand",
	"is_disabled":     "the account is disabled: write disabled under Status, or enable the account by hand first",
	"of_provider":     "the identity provider keeps this account's role, post and password: change them there",
	"self_change":     "this would change your own access: ask another administrator",
	"administrator":   "a sheet removes no administrator: disable or change this account by hand, which names the keys that end with it",
	"from_home":       "the home cluster keeps this account: import the sheet there",
}

// report notes a problem of a row, or with line 0 of the file.
func (s *StaffSheet) report(line int, column, code string) {
	s.Problems = append(s.Problems, StaffProblem{Line: line, Column: column, Code: code, Detail: details[code]})
}
