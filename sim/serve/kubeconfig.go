package serve

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"
)

// onlyContext names the context of a world whose only cluster has no name.
const onlyContext = "sim"

// ownUser marks a kubeconfig as one of ours, so that a command for a simulated cluster is never sent to a real one.
const ownUser = "sim-serve"

// ClusterURL returns the address of a cluster's API server, given that of the server. The first cluster also answers without a path.
func ClusterURL(server, cluster string) string {
	if cluster == "" {
		return server
	}
	return server + clusterPrefix + cluster
}

// Kubeconfig returns a kubeconfig with a context for each cluster of the server at an address such as "http://127.0.0.1:6443". The first is the
// current one.
func Kubeconfig(server string, clusters []string) []byte {
	return kubeconfig(server, clusters, "default", "{}")
}

// AccountKubeconfig returns a kubeconfig for one cluster whose requests are those of a ServiceAccount, given as NAMESPACE/NAME. It names the account
// twice, for clients that impersonate and for those that send tokens.
func AccountKubeconfig(server, cluster, account string) ([]byte, error) {
	user, err := AccountUser(account)
	if err != nil {
		return nil, err
	}
	namespace, _, _ := strings.Cut(account, "/")
	return kubeconfig(server, []string{cluster}, strconv.Quote(namespace), fmt.Sprintf("{as: %q, token: %[1]q}", user)), nil
}

// kubeconfig takes the namespace and the user as YAML.
func kubeconfig(server string, clusters []string, namespace, user string) []byte {
	if len(clusters) == 0 {
		clusters = []string{""}
	}
	var servers, contexts strings.Builder
	for _, c := range clusters {
		name := cmp.Or(c, onlyContext)
		fmt.Fprintf(&servers, "- name: %q\n  cluster:\n    server: %q\n", name, ClusterURL(server, c))
		fmt.Fprintf(&contexts, "- name: %q\n  context:\n    cluster: %[1]q\n    namespace: %s\n    user: %s\n", name, namespace, ownUser)
	}
	return fmt.Appendf(nil, "apiVersion: v1\nkind: Config\ncurrent-context: %q\nclusters:\n%scontexts:\n%susers:\n- name: %s\n  user: %s\n",
		cmp.Or(clusters[0], onlyContext), &servers, &contexts, ownUser, user)
}

// ErrNotOurs is the error of ClientOf for a kubeconfig whose current context is not a simulated cluster.
var ErrNotOurs = errors.New("its current context is not one that sim serve wrote")

// config is what we read of a kubeconfig.
type config struct {
	Current                   string `json:"current-context"`
	Clusters, Contexts, Users []struct {
		Name    string
		Cluster struct{ Server string }
		Context struct{ Cluster, User string }
		User    map[string]any
	}
}

// OnlyServer returns the address of the server if a kubeconfig has nothing but what Kubeconfig writes for one. kubectl may have changed it since,
// for example its namespace.
func OnlyServer(kubeconfig []byte) (address netip.AddrPort, ours bool) {
	var config config
	if yaml.Unmarshal(kubeconfig, &config) != nil || len(config.Clusters) == 0 || len(config.Users) != 1 {
		return address, false
	}
	server, _, _ := strings.Cut(config.Clusters[0].Cluster.Server, clusterPrefix)
	address, err := netip.ParseAddrPort(strings.TrimPrefix(server, "http://"))
	ours = err == nil && config.Users[0].Name == ownUser && len(config.Users[0].User) == 0
	for _, e := range config.Clusters {
		ours = ours && (e.Cluster.Server == server || e.Cluster.Server == ClusterURL(server, e.Name))
	}
	for _, e := range config.Contexts {
		ours = ours && e.Context.User == ownUser
	}
	return address, ours
}

// ClientOf returns a client of the server that the current context of a kubeconfig leads to, and the name of that context's cluster.
func ClientOf(kubeconfig []byte) (c Client, cluster string, err error) {
	var config config
	if err := yaml.Unmarshal(kubeconfig, &config); err != nil {
		return c, "", fmt.Errorf("it is not a kubeconfig: %w", err)
	}
	for _, context := range config.Contexts {
		for _, e := range config.Clusters {
			if context.Name == config.Current && context.Context.User == ownUser && context.Context.Cluster == e.Name {
				c.URL, cluster, _ = strings.Cut(e.Cluster.Server, clusterPrefix)
				return c, cluster, nil
			}
		}
	}
	return c, "", ErrNotOurs
}
