package config

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxAudited is the length in bytes beyond which an audit event names a setting without its values.
const maxAudited = 1000

// Plan is a change of the cluster's settings that has been checked.
type Plan struct {
	Command command.SettingsPut
	// After is what will be in force at this node. It is nil in the plan of an upgrade.
	After *Settings
	// Changes lists the values that were given, or that an upgrade alters.
	Changes []Change
}

// Change is one setting before and after, as Row.Show gives it.
type Change struct{ Key, From, To string }

// DescribeChanges returns the changes for an audit event.
func (p *Plan) DescribeChanges() (lines []string) {
	for _, c := range p.Changes {
		if len(c.From)+len(c.To) > maxAudited {
			lines = append(lines, c.Key)
		} else {
			lines = append(lines, c.Key+"="+c.To, "was:"+c.Key+"="+c.From)
		}
	}
	return lines
}

func (p *Plan) put(r *Row, before, after watchlist.Setting) {
	if r.IsSecret() {
		after.Original = ""
	}
	p.Command.Values[r.Key] = after
	if before.Value != after.Value || p.Command.FileOf == "" {
		p.Changes = append(p.Changes, Change{r.Key, r.Show(before.Value), r.Show(after.Value)})
	}
}

func newPlan(revision uint64) *Plan {
	return &Plan{Command: command.SettingsPut{IfRevision: revision, Values: map[string]watchlist.Setting{}}}
}

// PlanSetUp returns the command that gives a new cluster its settings. Each key of values must have a row.
func PlanSetUp(values map[string]string) command.SettingsPut {
	plan := newPlan(0)
	for key, value := range values {
		plan.put(FindRow(key), watchlist.Setting{}, watchlist.Setting{Value: value, Original: value})
	}
	return plan.Command
}

// PlanUpgrade brings the values of a member's file into the settings of a cluster that had none. Where an earlier member's differ,
// the safer stay. What somebody has chosen meanwhile stays too.
func (c *Config) PlanUpgrade(stored *watchlist.Settings, member watchlist.NodeID) *Plan {
	plan, own := newPlan(stored.Revision), c.ListValues()
	plan.Command.FileOf = member
	merged := map[string]string{}
	for _, r := range Rows {
		before, isStored := stored.Values[r.Key]
		if !isStored {
			before.Value = r.Default
		}
		isOtherServer := r.For != "" && stored.Values[r.For].Value != own[r.For]
		switch {
		case before.By != "":
			merged[r.Key] = before.Value
			continue
		case !isStored, isOtherServer && merged[r.For] == own[r.For]:
			merged[r.Key] = own[r.Key]
		case isOtherServer:
			merged[r.Key] = before.Value
		default:
			merged[r.Key] = r.chooseSafer(before.Value, own[r.Key])
		}
		plan.put(r, before, watchlist.Setting{Value: merged[r.Key], Original: merged[r.Key]})
	}
	return plan
}

// PlanChange checks new values, by key. The error is a watchlist.ValidationError, or wraps watchlist.ErrUpgrading.
func (in *InForce) PlanChange(values map[string]string) (*Plan, error) {
	if in.Stored.Revision == 0 && in.Home == nil {
		return nil, fmt.Errorf("each node still goes by its own file: %w", watchlist.ErrUpgrading)
	}
	plan := newPlan(in.Stored.Revision)
	plan.After = new(*in.Settings)
	var found []finding
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if remedy := in.parseValue(plan.After, key, values[key]); remedy != "" {
			found = append(found, finding{key, remedy})
		}
	}
	if len(found) > 0 {
		return nil, refuseValues(found)
	}
	for _, r := range Rows {
		if _, isGiven := values[r.Key]; isGiven {
			before := in.Sources[r.Key]
			plan.put(r, before, watchlist.Setting{Value: r.Format(plan.After), Original: before.Original})
		}
	}
	in.file.completeSignIn(&plan.After.SignIn)
	if found := in.checkChange(plan); len(found) > 0 {
		return nil, refuseValues(found)
	}
	return plan, nil
}

// parseValue sets one value, or says why not.
func (in *InForce) parseValue(s *Settings, key, text string) (remedy string) {
	r := FindRow(key)
	if r == nil {
		if field := findField(reflect.ValueOf(in.file).Elem(), key); field.IsValid() && field.Kind() != reflect.Struct {
			return "this key is about one machine: write it in that machine's vigie.yaml, and restart it"
		}
		return "no such setting: 'vigie settings show' lists them"
	}
	if in.FollowsHome(r) {
		return "this edge post follows its home: change it there"
	}
	if in.Home != nil {
		return "at an edge post, write it in vigie.yaml and restart the post"
	}
	if err := r.Parse(s, text); err != nil {
		return err.Error()
	}
	return ""
}

// checkChange returns the rules that a change breaks. One that was broken before, as two files can do together, stops no other change.
func (in *InForce) checkChange(plan *Plan) []finding {
	known := in.check()
	found := slices.DeleteFunc(plan.After.check(), func(f finding) bool {
		_, isGiven := plan.Command.Values[f.path]
		return !isGiven && slices.Contains(known, f)
	})
	isChanged := func(key string) bool {
		after, isGiven := plan.Command.Values[key]
		return isGiven && after.Value != in.Sources[key].Value
	}
	for _, r := range Rows {
		_, isGiven := plan.Command.Values[r.Key]
		if r.IsSecret() && isChanged(r.For) && !isGiven && in.Sources[r.Key].Value != "" {
			const remedy = "a secret goes only to the address for which it was given: give it again with the new one, or empty it"
			found = append(found, finding{r.Key, remedy})
		}
	}
	if isChanged(keyDomain) && in.SignIn.Domain != "" && len(plan.After.SignIn.Both) > 0 {
		found = append(found, finding{keyDomain, "no passkey works in another domain: empty sign_in.both until people have new ones"})
	}
	return found
}

func refuseValues(found []finding) (refusal watchlist.ValidationError) {
	for _, f := range found {
		refusal = append(refusal, watchlist.FieldError{Pointer: "/values/" + f.path, Code: "malformed", Detail: f.detail})
	}
	return refusal
}

// TranslateRemedy returns the detail of a refused value in all languages, or in English if no table has it.
func TranslateRemedy(key, detail string) texts.Text {
	if r := FindRow(key); r != nil && r.describeRange().English == detail {
		return r.describeRange()
	}
	return cmp.Or(texts.Get(detail), texts.Same(detail))
}
