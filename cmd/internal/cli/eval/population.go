package eval

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/matcher/eval/evalfaces"
	"vigie/matcher/population"
	"vigie/node/config"
	"vigie/node/search"
	"vigie/watchlist"
)

// PopulationCmd returns the command 'vigie population'.
func PopulationCmd(env *cli.Env) *cobra.Command {
	return cli.Group("population", "Manage the volunteers' faces on which new entries are tested",
		`A population is a set of people who agreed to be compared with new entries. With a
population, 'vigie entry impact' counts how many of these people an entry would raise a lead
on. Without a population, it can only estimate that number.`,
		populationBuildCmd(env), populationShowCmd(env))
}

// populationGroup counts what became of a group's photos.
type populationGroup struct {
	Name string `json:"name"`
	// Persons and Photos count what the file holds. Refused counts the photos that the gate refused, by code, and
	// WithoutPhoto the persons of whom no photo passed.
	Persons      int            `json:"persons"`
	Photos       int            `json:"photos"`
	Refused      map[string]int `json:"refused,omitzero"`
	WithoutPhoto int            `json:"persons_without_photo"`
}

// populationReport is what 'vigie population build' and 'vigie population show' print.
type populationReport struct {
	File      string            `json:"file"`
	Digest    string            `json:"digest"`
	CreatedAt time.Time         `json:"created_at"`
	Model     string            `json:"model"`
	Basis     string            `json:"basis"`
	Groups    []populationGroup `json:"groups"`
}

func populationBuildCmd(env *cli.Env) *cobra.Command {
	var out, basis, modelsDir string
	var second secondFlags
	cmd := &cobra.Command{
		Use: "build DIR --out FILE --basis TEXT", Short: "Build an encrypted population file from photos of volunteers",
		Args: cli.ExactArgs(1, "a folder of photos"),
		Long: `Reads DIR/<group>/<person>/<photo>.jpg, as 'vigie evaluate faces' does, and writes the file
for the setting match.population. The file contains face templates and the names of the
groups. The photos are checked and encoded like travellers' photos. No photo, person's name
or path is kept.

The file is BIOMETRIC DATA of people who are not wanted. Use volunteers or officials who
agreed in writing to this use, or another legal basis that your data protection authority
accepts. State the basis with --basis, without anybody's name: the text is kept in the file
and shown with every result that uses the file. If a person withdraws consent, build the
file again without that person, copy it to all nodes, and destroy every copy of the old
file. Keep the file no longer than the consent allows. Delete the photos once the file is
made, unless the consent covers them too.

The file is sealed with the cluster's key (node.cluster_key_file of the configuration), so
it opens on the nodes of this cluster only. Copy it to each node; the user that runs the
node must be able to read it. After a change of the face model, the file is refused until
you build it again.

Choose people who are like the posts' travellers: results on other people say nothing about
those travellers. If an entry matches none of N persons, it may still match up to 3.7/N of
the travellers (95 % confidence). With 400 persons, that is 9 in a thousand. One photo per
person is best. With several photos, a person counts once if any photo reaches the
threshold, so the count is too high. A group needs at least 5 persons. A file takes at most
100,000 photos (51 MB of memory with dlib alone).`,
		Example: "  vigie population build volunteers/ --out /var/lib/vigie/population --basis 'written consent, " +
			"staff of Dakar airport, May 2026'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := population.CheckBasis(basis); err != nil {
				return cli.Usagef("--basis: %w", err)
			}
			key, err := loadClusterKey(env)
			if err != nil {
				return err
			}
			encoder, err := startEngine(env, modelsDir, second)
			if err != nil {
				return err
			}
			defer encoder.Close()
			o := progressOptions(env)
			o.ProbesOnly = true
			set, err := evalfaces.Load(cmd.Context(), args[0], encoder, o)
			if err != nil {
				return err
			}
			return buildPopulation(env, out, basis, set, key)
		},
	}
	fl := cmd.Flags()
	fl.StringVar(&out, "out", "", "file to write (required)")
	fl.StringVar(&basis, "basis", "", "the legal basis for storing these people's data, 10 to 500 characters, no names (required)")
	fl.StringVar(&modelsDir, "models", "", "folder of the models (default: the folder that 'vigie serve' uses)")
	second.add(fl)
	env.AddConfigFlag(cmd)
	cli.RequireFlags(cmd, "say where the file goes and on which legal basis it is stored: --out FILE --basis TEXT", "out", "basis")
	return cmd
}

// buildPopulation writes a population file from encoded photos.
func buildPopulation(env *cli.Env, out, basis string, set *evalfaces.Set, key *seal.Key) error {
	var persons []population.Person
	var groups []populationGroup
	for _, g := range set.Groups {
		all := map[string]*population.Person{}
		row := populationGroup{Name: g.Name, Refused: map[string]int{}}
		for _, photo := range g.Photos {
			if all[photo.Person] == nil {
				all[photo.Person] = &population.Person{Group: g.Name}
			}
			if photo.Refused != "" {
				row.Refused[photo.Refused]++
				continue
			}
			row.Photos++
			all[photo.Person].Templates = append(all[photo.Person].Templates, photo.Probe)
		}
		for _, name := range slices.Sorted(maps.Keys(all)) {
			if len(all[name].Templates) == 0 {
				row.WithoutPhoto++
				continue
			}
			row.Persons++
			persons = append(persons, *all[name])
		}
		if row.Photos > row.Persons {
			env.Note("note: group %q has several photos of some persons; "+
				"each counts once, when any photo reaches the threshold, so its counts come out high", g.Name)
		}
		groups = append(groups, row)
	}
	held, err := population.New(set.Model, basis, time.Now().UnixMilli(), persons)
	if err != nil {
		for _, g := range groups {
			env.Note("group %q: %d persons, %d photos; refused: %s", g.Name, g.Persons, g.Photos, formatRefusals(g.Refused))
		}
		return err
	}
	if err := durable.Write(out, 0o600, func(w io.Writer) error { return held.Write(w, key) }); err != nil {
		return err
	}
	return emitPopulation(env, out, held.About(), groups)
}

func populationShowCmd(env *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "show FILE", Short: "Show the groups in a population file, and their sizes", Args: cli.ExactArgs(1, "a population file"),
		Long: `Opens the file with the cluster's key, and prints its digest, date, model, legal basis and
the size of each group. Results that use the population quote these details.`,
		Example: "  vigie population show /var/lib/vigie/population",
		RunE: func(_ *cobra.Command, args []string) error {
			key, err := loadClusterKey(env)
			if err != nil {
				return err
			}
			held, err := search.OpenPopulation(args[0], key)
			if err != nil {
				return err
			}
			about := held.About()
			var groups []populationGroup
			for _, g := range about.Groups {
				groups = append(groups, populationGroup{Name: g.Name, Persons: g.Persons, Photos: g.Photos})
			}
			return emitPopulation(env, args[0], about, groups)
		},
	}
	env.AddConfigFlag(cmd)
	return cmd
}

func emitPopulation(env *cli.Env, file string, about watchlist.Population, groups []populationGroup) error {
	report := populationReport{
		File: file, Digest: about.Digest, CreatedAt: time.UnixMilli(about.CreatedAt).UTC(), Model: about.Model,
		Basis: about.Basis, Groups: groups,
	}
	return env.Emit(report, func(w io.Writer) {
		cli.Row(w, "file", report.File, "BIOMETRIC DATA, sealed")
		cli.Row(w, "digest", report.Digest)
		cli.Row(w, "made", cli.FormatTime(report.CreatedAt))
		cli.Row(w, "model", report.Model)
		cli.Row(w, "basis", report.Basis)
		cli.Row(w, "")
		cli.Head(w, "GROUP", "PERSONS", "PHOTOS", "REFUSED", "PERSONS WITHOUT PHOTO")
		for _, g := range groups {
			if g.Refused == nil {
				cli.Row(w, g.Name, g.Persons, g.Photos)
				continue
			}
			cli.Row(w, g.Name, g.Persons, g.Photos, formatRefusals(g.Refused), g.WithoutPhoto)
		}
	})
}

// formatRefusals lists codes with their counts.
func formatRefusals(by map[string]int) string {
	parts := watchlist.Map(slices.Sorted(maps.Keys(by)), func(code string) string { return fmt.Sprintf("%d %s", by[code], code) })
	return cli.Dash(strings.Join(parts, ", "))
}

// loadClusterKey loads the cluster key that the configuration names.
func loadClusterKey(env *cli.Env) (*seal.Key, error) {
	c, err := env.LoadConfig()
	if err != nil {
		return nil, err
	}
	return config.LoadClusterKey(c)
}
