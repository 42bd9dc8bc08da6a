package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Settings returns the cluster's settings. Like Home, it reads memory.
func (f *FSM) Settings() *watchlist.Settings { return f.settings.Load() }

// putSettings stores settings as the text that they are, so that a release may add one or change its range without a new rule here.
func (s *step) putSettings(c command.SettingsPut) (command.Result, error) {
	stored, err := registry.Settings.Get(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	if c.IfRevision != stored.Revision {
		return refused(command.Conflict)
	}
	by := s.env.Actor
	if c.FileOf != "" {
		by = ""
		if err := s.noteFileAdopted(&stored, c.FileOf); err != nil {
			return command.Result{}, err
		}
	}
	if stored.Values == nil {
		stored.Values = map[string]watchlist.Setting{}
	}
	for key, setting := range c.Values {
		setting.By, setting.At = by, s.now
		stored.Values[key] = setting
	}
	stored.Revision++
	s.received = true
	return command.Result{Code: command.OK}, registry.Settings.Put(s.tx, stored)
}

// noteFileAdopted stops waiting for a member's file. After the first file, those of all other members are awaited. What the member
// demanded with a TwoFactorsPut is among the settings from now on.
func (s *step) noteFileAdopted(stored *watchlist.Settings, node watchlist.NodeID) error {
	if stored.Revision == 0 {
		members, err := registry.Members.List(s.tx)
		if err != nil {
			return err
		}
		for _, m := range members {
			stored.Awaited = append(stored.Awaited, m.ID)
		}
	}
	stored.Awaited = slices.DeleteFunc(stored.Awaited, func(id watchlist.NodeID) bool { return id == node })
	demands, err := s.tx.TwoFactorDemands()
	if err != nil {
		return err
	}
	return s.tx.PutTwoFactorDemands(slices.DeleteFunc(demands, func(d command.TwoFactorsPut) bool { return d.Node == node }))
}
