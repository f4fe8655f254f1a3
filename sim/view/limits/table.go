// Package limits finds the situations in a run that a database's model does not cover, so that no view claims a recovery by luck.
//
// The folder models has a file for each kind of process, and for each preset that differs from its kind:
//
//	covers: [one-empty, new-addresses]  # the model does what the real software does; say in a comment how that is known
//	lacks:
//	  disk-full:
//	    real: may refuse writes until an alarm is disarmed  # follows "The real SOFTWARE"
//	    source: https://…
//
// A preset's row replaces that of its kind. Each of the Usual situations counts as not simulated unless it is covered. The others count only
// where a file lacks them.
package limits

import (
	"bytes"
	"embed"
	"fmt"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios/lang"
)

// Situation is something that happens to the members of a database, whichever step causes it.
type Situation string

// The ways in which real databases stay down.
const (
	OneEmpty        Situation = "one-empty"        // one of several members, or a minority, starts again without its data
	AllEmpty        Situation = "all-empty"        // so do all, or so many that no majority has its data
	KeeperEmpty     Situation = "keeper-empty"     // the set that it needs loses all its data, and its own members keep theirs
	SecondBootstrap Situation = "second-bootstrap" // a member bootstraps while others have the data of the first cluster
	NewAddresses    Situation = "new-addresses"    // all members are down at once, and come back with other addresses
	NoSuchName      Situation = "no-such-name"     // DNS denies the name of a member, other than while its pod is replaced
	DNSTimeout      Situation = "dns-timeout"      // lookups of a member's name get no answer
	DiskFull        Situation = "disk-full"        // a member's disk has no room
	Downgrade       Situation = "downgrade"        // a member starts with an older version than wrote its data
)

// What only some models leave out.
const (
	DiskError      Situation = "disk-error"      // a member's disk fails or is read-only for a while
	ReadOnly       Situation = "read-only"       // only the latter
	OlderData      Situation = "older-data"      // a member starts on an earlier copy of its volume, beside members that have newer data
	MixedVersions  Situation = "mixed-versions"  // members of different minor or major versions run together
	ScaledUp       Situation = "scaled-up"       // a set of the database gets more members
	ScaledDown     Situation = "scaled-down"     // … or fewer
	ZoneLost       Situation = "zone-lost"       // several members, all those of one zone, are lost at once
	PowerLoss      Situation = "power-loss"      // the nodes of all members lose their power at once
	Hung           Situation = "hung"            // a member's process stands still, and goes on
	AllDown        Situation = "all-down"        // all of several members are down at once, and come back
	PatchDowngrade Situation = "patch-downgrade" // as Downgrade, but only the third number of the version is lower
)

// What is no row of the table.
const (
	KeeperUnknown Situation = "keeper-unknown" // a set that the database relies on loses its majority, and the model does not know of that set
	StartScript   Situation = "start-script"   // a member starts again in hard times, with a script that the model does not run: see scripts.yaml
	OwnServer     Situation = "own-server"     // a start script sends a change of members only to the server that it has yet to start
	StrayFiles    Situation = "stray-files"    // a member starts again without files that the model keeps on its volume and the real server does not
	Declared      Situation = "declared"       // the model, or a profile, says so by itself
)

// Usual are the situations that every model has to answer for.
var Usual = []Situation{OneEmpty, AllEmpty, KeeperEmpty, SecondBootstrap, NewAddresses, NoSuchName, DNSTimeout, DiskFull, Downgrade}

// Situations are all that a run is searched for.
var Situations = slices.Concat(Usual, []Situation{DiskError, ReadOnly, OlderData, MixedVersions, ScaledUp, ScaledDown, ZoneLost, PowerLoss,
	Hung, AllDown, PatchDowngrade})

// Lack is what the real software may do in a situation that its model does not cover. It is empty if that is not known.
type Lack struct {
	Real   string `yaml:"real"`
	Source string `yaml:"source"`

	Beside []string `yaml:"beside"` // it applies only to pods with a container whose image's name matches one of these patterns
}

// model is a file of the table.
type model struct {
	Covers []Situation        `yaml:"covers"`
	Lacks  map[Situation]Lack `yaml:"lacks"`
}

//go:embed models/*.yaml
var files embed.FS

var table = sync.OnceValue(func() map[string]model {
	all := map[string]model{}
	entries, _ := files.ReadDir("models")
	for _, entry := range entries {
		text, _ := files.ReadFile("models/" + entry.Name())
		all[strings.TrimSuffix(entry.Name(), ".yaml")] = decoded[model](entry.Name(), text)
	}
	return all
})

// decoded reads a file that is built in.
func decoded[T any](name string, text []byte) (value T) {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	if err := decoder.Decode(&value); err != nil {
		panic(fmt.Sprintf("limits: %s: %v", name, err))
	}
	return value
}

// Lacks reports whether the model of a process leaves out a situation, and what the real software may do in it.
func Lacks(p lang.Process, s Situation) (Lack, bool) {
	for _, name := range []string{p.Preset, p.Kind} {
		m := table()[name]
		if lack, listed := m.Lacks[s]; listed || slices.Contains(m.Covers, s) {
			return lack, listed
		}
	}
	return Lack{}, p.Stores() && slices.Contains(Usual, s)
}
