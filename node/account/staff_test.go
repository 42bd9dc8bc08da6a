package account

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

func newCluster() StaffCluster {
	c := StaffCluster{
		EdgePosts: []string{"kidira", "rosso"}, Posts: []string{"Kidira", "Aéroport"}, Services: []string{"Police", "Douanes"}, Caller: "5",
		Users: []watchlist.User{
			{ID: "1", Login: "admin", Role: watchlist.RoleAdministrator},
			{ID: "2", Login: "m.fall", Role: watchlist.RoleOfficer, Post: "kidira", FullName: "Moussa Fall"},
			{ID: "3", Login: "0042", Role: watchlist.RoleOfficer, Post: "rosso", Disabled: true},
			{ID: "4", Login: "sso", Role: watchlist.RoleOfficer, Provider: "https://id.example"},
			{ID: "5", Login: "me", Role: watchlist.RoleAuditor},
			{ID: "6", Login: "old", Role: watchlist.RoleOfficer, Post: "rosso"},
			{ID: "7", Login: "demoted", Role: watchlist.RoleOfficer, LostRoles: "administrator supervisor"},
			{ID: "8", Login: "moved", Role: watchlist.RoleAdministrator, Authority: "Douanes", LostRoles: "administrator"},
		},
	}
	c.Users[1].Posting.Add("kidira")
	return c
}

// describe returns a sheet's problems, or else its changes. A star marks a new password.
func describe(s *StaffSheet, plan Plan) string {
	var parts []string
	for _, p := range s.Problems {
		parts = append(parts, fmt.Sprint(p.Line, " ", p.Code))
	}
	for _, c := range plan.Changes {
		if star := map[bool]string{true: "*"}[c.NeedsPassword]; len(s.Problems) == 0 {
			u := c.After
			parts = append(parts, strings.Join(strings.Fields(fmt.Sprintln(u.Login+star, c.Actions, u.Role, u.Post, u.FullName)), " "))
		}
	}
	for _, login := range plan.NotGivenBack {
		parts = append(parts, login+" is left out")
	}
	return strings.Join(parts, "; ")
}

func TestPlan(t *testing.T) {
	for table, want := range map[string]string{
		"Personnel\nMatricule;Nom;Prénom(s);Fonction;Poste\nA12;DIOP;Awa;Chef de poste;KIDIRA": "a12* [create] supervisor kidira Awa DIOP",

		"Utilizador,Nome,Apelido,Posto\nj.co,João,Có,aeroport": "j.co* [create] officer Aéroport João Có",
		"login,statut\nnew,\nm.fall,Radié(e)":                  "m.fall [disable] officer kidira Moussa Fall; new* [create] officer",
		"login,name,post\nM.Fall,FALL Moussa,Rosso":            "m.fall* [move] officer rosso Moussa Fall",
		"login,role\nm.fall,superviseur":                       "m.fall [set_role] supervisor kidira Moussa Fall",
		"login,role\nm.fall,auditor":                           "m.fall* [set_role] auditor kidira Moussa Fall",
		"login,renew\nm.fall,oui":                              "m.fall* [renew] officer kidira Moussa Fall",
		"login,service\nm.fall,douanes\nadmin,POLICE":          "m.fall [set_service] officer kidira Moussa Fall",
		"login,post\nold,Rosso\nm.fall,kidira":                 "old [move] officer rosso",
		"login,actif\n0042,oui":                                "0042 is left out",
		"login,role\ndemoted,superviseur\nm.fall,superviseur":  "m.fall [set_role] supervisor kidira Moussa Fall; demoted is left out",
		"login,service\nmoved,Police":                          "moved is left out",
		"login,role,name\nmoved,admin,Ali Sy":                  "moved [set_name] administrator Ali Sy",
		"login,post\n0042,rosso\nm.fall,":                      "",
		"login,post\n0042,kidira":                              "2 is_disabled",
		"login,post\n42,rosso":                                 "2 look_alike",
		"login,post\nsène,rosso\nSENE,kidira":                  "2 duplicate; 3 duplicate",
		"login,post\nok,rosso\nab,kidra\n,rosso":               "3 unknown_post; 4 login",
		"login,status\nm.fall,muté\nab,non révoqué":            "2 status; 3 status",
		"login,role,notes\nm.fall,agent,révoqué le 3 mai":      "2 remark",
		"login,role\nab,brigadier":                             "2 role",
		"login,name\nm.fall,Mariama Fall":                      "2 other_name",
		"login,name,status\nm.fal,Moussa Fall,dismissed":       "2 no_account",
		"login,role\nsso,auditor\nme,admin\nadmin,agent":       "2 of_provider; 3 self_change; 4 administrator",
		"login,post,poste\nab,rosso,kidira":                    "1 column_twice",
		"login,name,post\nab,Ba, Ali,rosso\ncd,Sy,rosso":       "2 row",
		"name,post\nAli Ba,rosso":                              "0 no_headers",
	} {
		s, err := ReadStaffSheet(t.Context(), []byte(table), "")
		testkit.Must(t, err)
		c := newCluster()
		plan := s.Plan(c)
		if got := describe(s, plan); got != want {
			t.Errorf("%q gives %q, want %q", table, got, want)
		}
		if len(s.Problems) > 0 {
			continue
		}
		for _, change := range plan.Changes {
			c.Users = slices.DeleteFunc(c.Users, func(u watchlist.User) bool { return u.Login == change.After.Login })
			change.After.ID, change.After.PasswordHash = "written", "hash"
			c.Users = append(c.Users, change.After)
		}
		if again := describe(s, Plan{Changes: s.Plan(c).Changes}); again != "" {
			t.Errorf("%q gives %q the second time", table, again)
		}
	}
}

func TestStruckAndHiddenRowsNeedTheStatusDisabled(t *testing.T) {
	s := &StaffSheet{}
	s.readTable(&sheet.Sheet{Rows: []sheet.Row{
		{Line: 1, Cells: []string{"Login", "Status"}},
		{Line: 2, Cells: []string{"ab", "active"}, Struck: []int{0}},
		{Line: 3, Cells: []string{"cd"}, Hidden: true},
		{Line: 4, Cells: []string{"m.fall", "disabled"}, Struck: []int{0}},
		{Line: 5, Cells: []string{"ef", "disabled"}, Struck: []int{1}},
	}})
	if got := describe(s, s.Plan(newCluster())); got != "2 struck; 3 struck; 5 status" {
		t.Error(got)
	}
}
