package workloads

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
)

// Need is what a database cannot take writes without.
type Need string

// The needs of databases.
const (
	Neither  Need = ""         // its members stand alone, or each request needs only some of them
	Majority Need = "majority" // of its voters
	Primary  Need = "primary"  // one member, which another may replace
)

// Database is one or more workloads whose pods run one software together.
type Database struct {
	Namespace, Name string // of its first member
	Software        string // as people know it: "etcd"; "" if only its labels or the user say that it is a database
	Members         []Member
	Needs           Need
	Voters          int    // how many pods vote, if it needs a majority
	Leads           bool   // one member at a time is its primary or leader
	Primary         Leader // unknown unless it has a pod
	Model           string // the process that plays its protocol; "" if it runs as plain

	clustered bool // its pods depend on each other, even if they need no majority and no primary
}

// Member is a workload of a database.
type Member struct {
	*Workload
	Votes   bool
	Unkept  unkept       // where its data is, if that does not follow its pods
	Process lang.Process // what its pods run if the database has a model
}

// Options say more about the software than a dump does.
type Options struct {
	Software *profile.Catalogue // nil: the built-in profiles
	Runs     []string           // as for sim check: "etcd=etcd", "shop/db=replicated,replication=async"
}

// Databases recognises the software of the sets, and of the pods that operators create. The error is about Options.Runs.
func (k *Known) Databases(o Options) ([]*Database, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if all, known := k.databases[o.Software]; known && len(o.Runs) == 0 {
		return all, nil
	}
	given, err := k.given(o.Runs)
	if err != nil {
		return nil, err
	}
	var all []*Database
	for rest := k.All; len(rest) > 0; {
		n := slices.IndexFunc(rest, func(w *Workload) bool { return w.Namespace != rest[0].Namespace })
		if n < 0 {
			n = len(rest)
		}
		found, err := k.recognise(rest[:n], o.Software, given)
		if err != nil {
			return nil, err
		}
		all, rest = append(all, found...), rest[n:]
	}
	if len(o.Runs) == 0 {
		k.databases[o.Software] = all
	}
	return all, nil
}

// given finds the sets that Options.Runs names. A name without a namespace stands for the sets of that name in all of them.
func (k *Known) given(runs []string) (map[*Workload]string, error) {
	all := map[*Workload]string{}
	for _, text := range runs {
		name, process, _ := strings.Cut(text, "=")
		var names []string
		found := false
		for _, w := range k.All {
			if w.Set != nil && (name == w.Name || name == w.Namespace+"/"+w.Name) {
				all[w], found = process, true
			} else if w.Set != nil {
				names = append(names, w.Name)
			}
		}
		if !found {
			return nil, fmt.Errorf("--runs %s: there is no StatefulSet %q: %s", text, name, words.DidYouMean(name, names))
		}
		if process == "" {
			return nil, fmt.Errorf("--runs %s: say what the set runs, as in %s=etcd", text, name)
		}
	}
	return all, nil
}

// Has reports whether a workload is a member.
func (d *Database) Has(key Key) bool {
	return slices.ContainsFunc(d.Members, func(m Member) bool { return m.Key == key })
}

// needs reports whether a member takes no writes without another database, as without its keeper.
func (d *Database) needs(other *Database) bool {
	return slices.ContainsFunc(d.Members, func(m Member) bool { return other.Has(Key{"StatefulSet", d.Namespace, m.Process.Needs}) })
}

// Assign says in a scenario what the sets of its real cluster run: the chosen databases and those that they need run their protocols, and all
// other sets run as plain, which costs nothing. nil chooses all. What the scenario says already stays.
func Assign(s *lang.Scenario, all []*Database, chosen func(*Database) bool) {
	plays := map[Key]lang.Process{}
	var play func(d *Database)
	play = func(d *Database) {
		for _, m := range d.Members {
			plays[m.Key] = m.Process
		}
		for _, other := range all {
			if _, playing := plays[other.Members[0].Key]; !playing && d.needs(other) {
				play(other)
			}
		}
	}
	for _, d := range all {
		overridden := slices.ContainsFunc(d.Members, func(m Member) bool { return says(s, m.Workload) })
		if d.Model != "" && !overridden && (chosen == nil || chosen(d)) {
			play(d)
		}
	}
	for _, w := range Of(s.From).All {
		if w.Set != nil && !says(s, w) {
			process := plays[w.Key]
			process.Kind = cmp.Or(process.Kind, lang.Plain)
			s.SetRuns(w.Namespace, w.Name, process)
		}
	}
}

// Assigned reports whether a scenario says what each set of its real cluster runs.
func Assigned(s *lang.Scenario) bool {
	return !slices.ContainsFunc(Of(s.From).All, func(w *Workload) bool { return w.Set != nil && !says(s, w) })
}

func says(s *lang.Scenario, w *Workload) bool { return s.Runs.In(w.Namespace, w.Name).Kind != "" }
