package kubectl

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// discovering is a command that names kinds. It first asks the API server whether that serves them.
// Source: k8s.io/cli-runtime pkg/resource/builder.go:mappingFor.
type discovering struct {
	Process
	named   []string // nil once they are found
	defined kinds.Catalog
}

// Proceed fails if a custom kind has no Established definition now.
func (d *discovering) Proceed(api *store.Client) (time.Duration, bool, error) {
	for _, name := range d.named {
		if names, custom := d.defined.Find(kindNamed(name)); custom && !api.Serves(names.Of()) {
			return 0, true, worded(fmt.Errorf("the server doesn't have a resource type %q", names.Plural))
		}
	}
	d.named = nil
	return d.Process.Proceed(api)
}

// discovered returns a process that begins with the discovery of the command's kinds. A category has whatever is served.
func discovered(p Process, command cmdline.Command, t Terminal) Process {
	about, names := command.(interface{ Named() []string })
	if g, _ := command.(cmdline.Get); !names || g.Category {
		return p
	}
	return &discovering{p, about.Named(), t.Defined}
}

// servedKind is a line of api-resources.
type servedKind struct {
	kinds.Names
	version string
}

// servedResources returns the simulated and the custom kinds, by group and name.
func servedResources(view *store.View) []servedKind {
	all := []servedKind{{kinds.Names{Group: kinds.Definitions.GroupVersion().Group, Kind: kinds.Definitions.String(),
		Plural: kinds.Definitions.GroupResource().Resource, Short: []string{"crd", "crds"}, Cluster: true}, kinds.DefinitionVersion}}
	for _, k := range kinds.All() {
		all = append(all, servedKind{kinds.Names{Group: k.GroupVersion().Group, Kind: k.String(), Plural: k.GroupResource().Resource,
			Short: []string{k.Short()}, Cluster: !k.Namespaced()}, k.GroupVersion().String()})
	}
	for d := range view.Definitions() {
		if v, served := d.Preferred(); served {
			all = append(all, servedKind{d.Names, d.Group + "/" + v.Name})
		}
	}
	slices.SortFunc(all, func(a, b servedKind) int {
		return cmp.Or(strings.Compare(a.Group, b.Group), strings.Compare(a.Plural, b.Plural))
	})
	return all
}

// apiResources lists the kinds.
// Source: k8s.io/kubectl pkg/cmd/apiresources/apiresources.go:RunAPIResources.
func apiResources(api *store.Client, t Terminal, c cmdline.APIResources) error {
	var rows [][]string
	if !c.NoHeaders && !c.NamesOnly {
		rows = append(rows, []string{"NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"})
	}
	for _, r := range servedResources(api.View()) {
		switch {
		case c.Group != nil && *c.Group != r.Group, c.Namespaced != nil && *c.Namespaced == r.Cluster:
		case c.NamesOnly:
			rows = append(rows, []string{r.GroupResource().String()})
		default:
			rows = append(rows, []string{r.Plural, strings.Join(r.Short, ","), r.version, strconv.FormatBool(!r.Cluster), r.Kind})
		}
	}
	var layout table
	layout.fit(rows)
	for _, row := range rows {
		t.Print(layout.line(row))
	}
	return nil
}
