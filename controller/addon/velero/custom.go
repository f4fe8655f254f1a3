package velero

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// definitionTimeout is how long a restore waits for a definition to be Established (pkg/cmd/server/config/config.go:defaultResourceTimeout).
const definitionTimeout = 10 * time.Minute

// calledAs is called for a kind that has a definition.
func calledAs(names kinds.Names) func(pattern string) bool {
	return func(pattern string) bool {
		name, group, qualified := strings.Cut(strings.ToLower(pattern), ".")
		return pattern == "*" || slices.Contains(names.Words(), name) && (!qualified || group == names.Group)
	}
}

// called also knows the names of the cluster's custom kinds.
func (s *selection) called(kind store.Kind) func(pattern string) bool {
	if d, defined := s.view.Definition(kind); defined {
		return calledAs(d.Names)
	}
	return called(kind)
}

// called also knows the names of the backup's custom kinds.
func (r *restore) called(kind store.Kind) func(pattern string) bool {
	if names, defined := r.content.Defined.Find(kind); defined {
		return calledAs(names)
	}
	return called(kind)
}

// definitionOf adds the definition of a custom resource to the backup, unless the spec excludes it (pkg/backup/backup.go:backupCRD).
func (r *backup) definitionOf(kind store.Kind, api *store.Client) {
	if d, defined := api.View().Definition(kind); defined && !r.content.Defined.Has(kind) {
		r.content.Defined = append(r.content.Defined, d.Names)
		r.item(store.KeyOf(d.Object), api)
	}
}

// awaitDefinition waits until a restored definition is Established (pkg/restore/restore.go:crdAvailable).
func (r *restore) awaitDefinition(key store.Key) {
	r.poll(time.Second, definitionTimeout, func(api *store.Client) bool {
		u, there := api.View().Resource(key)
		return !there || store.DefinitionOf(u).Holds("Established")
	}, func(*store.Client) { r.fail("the CRD %s is not available to use for custom resources", key.Name) })
}
