package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestDismissalAtAPostOutlivesAnAnswerThatWasUnderWay(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
	o.want(command.OK, command.HomePut{Home: watchlist.Home{Feed: string(toKidira), Post: "kidira", Addresses: []string{"home.example:8445"}}})
	u := watchlist.User{ID: "u1", Login: "first.line", Role: watchlist.RoleOfficer, Post: "kidira", PasswordHash: "hash"}
	answer := command.HomeStaff{Staff: []watchlist.User{u}, Version: 1}
	check := func(body command.Body, isDisabled bool) watchlist.User {
		t.Helper()
		o.want(command.OK, body)
		held, err := o.reg.User(u.ID)
		if err != nil || held.Disabled != isDisabled {
			t.Fatalf("disabled: %t, want %t: %v", held.Disabled, isDisabled, err)
		}
		return held
	}
	u = check(answer, false)
	u.Disabled = true
	check(command.UserPut{User: u}, true)
	check(answer, true)
	answer.Reopened = []watchlist.UserID{u.ID}
	check(answer, false)
}
