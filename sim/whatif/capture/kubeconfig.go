package capture

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	_ "k8s.io/client-go/plugin/pkg/client/auth" // the auth providers that kubectl has
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"statefulsim/controller/words"
)

// config returns the name of the context, and how to reach its cluster. Unlike kubectl, it never falls back to a default address or to the
// cluster in which it runs.
func (o Options) config() (string, *rest.Config, error) {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath, rules.MigrationRules, rules.WarnIfAllMissing = o.Kubeconfig, nil, false // a migration would write a file
	all, err := rules.Load()
	if err != nil {
		return "", nil, fmt.Errorf("cannot read the kubeconfig: %w", printable{err})
	}
	name, known := cmp.Or(o.Context, all.CurrentContext), slices.Sorted(maps.Keys(all.Contexts))
	switch c := all.Contexts[name]; {
	case len(known) == 0:
		return "", nil, errors.New("there is no kubeconfig with a context; set KUBECONFIG, or use a dump with --from")
	case name == "":
		return "", nil, fmt.Errorf("the kubeconfig has no current context; use --context with %s", words.OneOf(known))
	case c == nil:
		return "", nil, fmt.Errorf("the kubeconfig has no context %s: %s", words.Quoted(name), words.DidYouMean(name, known))
	case all.Clusters[c.Cluster] == nil || all.Clusters[c.Cluster].Server == "":
		return "", nil, fmt.Errorf("the context %s names no server; add one to its cluster in the kubeconfig", words.Quoted(name))
	}
	// With rules, an auth provider saves a renewed token in the kubeconfig, as it does for kubectl. A refresh token may be
	// valid only once, so discarding the new one would log the user out.
	config, err := clientcmd.NewNonInteractiveClientConfig(*all, name, &clientcmd.ConfigOverrides{}, rules).ClientConfig()
	if err != nil {
		return "", nil, fmt.Errorf("the context %s cannot be used: %w", words.Quoted(name), printable{err})
	}
	return name, config, nil
}
