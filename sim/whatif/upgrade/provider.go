// Package upgrade rehearses the upgrade of a node pool on the copy of a real cluster, as its provider does it, and then looks for a plan that
// does less harm.
package upgrade

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// Settings are the settings of a pool's upgrades. Providers keep them outside the cluster, so no dump has them.
type Settings struct {
	Surge, Unavailable string // a number of nodes, or a percentage of the pool
	Timeout, Soak      time.Duration
	Force              bool
	Blocked            int // how many nodes may stay cordoned because they could not be drained
}

// Provider is a way to upgrade nodes.
type Provider struct {
	ID, Name  string
	Scheme    string // of its nodes' providerID
	PoolLabel string // has the name of a node's pool
	Defaults  Settings
	Flags     []string // the settings that it has, by the names of their flags
	Sources   []string
	Assumed   []string // what its documentation leaves open

	step func(s Settings, surge, unavailable int64, zones int) scenarios.ReplaceNodes
}

// patience is how long a drain without a timeout is played.
const patience = 30 * time.Minute

// Providers are all providers.
var Providers = []*Provider{
	{
		ID: "kubeadm", Name: "kubeadm", Defaults: Settings{Surge: "0", Unavailable: "1", Timeout: patience},
		Flags:   []string{"max-unavailable", "drain-timeout", "soak"},
		Sources: []string{"https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/"},
		Assumed: []string{"the new kubelet takes a minute", "you give up a drain after the timeout: kubectl itself waits for ever",
			"you drain with --delete-emptydir-data and --force"},
		step: func(_ Settings, _, unavailable int64, _ int) scenarios.ReplaceNodes {
			return scenarios.ReplaceNodes{Unavailable: unavailable, Then: "stop", Machine: "kept", Order: "listed"}
		},
	}, {
		// One zone after the other, and at most 100 nodes at a time. Budgets and grace periods are respected for an hour; then the remaining pods
		// are evicted by force. Without a surge a node is recreated under its name.
		ID: "gke", Name: "GKE", Scheme: "gce", PoolLabel: "cloud.google.com/gke-nodepool",
		Defaults: Settings{Surge: "1", Unavailable: "0", Timeout: time.Hour},
		Flags:    []string{"max-surge", "max-unavailable"},
		Sources:  []string{"https://cloud.google.com/kubernetes-engine/docs/concepts/node-pool-upgrade-strategies"},
		Assumed:  []string{"a surge upgrade, not blue-green", "no Spot VMs, for whose surge nodes GKE does not wait"},
		step: func(_ Settings, surge, unavailable int64, _ int) scenarios.ReplaceNodes {
			step := scenarios.ReplaceNodes{Surge: min(surge, 100), Then: "delete", Machine: "new", Order: "zones"}
			if step.Unavailable = min(unavailable, 100-step.Surge); surge == 0 {
				step.Machine = "reimaged"
			}
			return step
		},
	}, {
		// The group first grows by up to two nodes for each zone, or by maxUnavailable if that is more, and the old nodes are cordoned. They go
		// in random order, each 60 s after its drain. After 15 minutes the update fails with PodEvictionFailure, or with force deletes the pods.
		ID: "eks", Name: "EKS", Scheme: "aws", PoolLabel: "eks.amazonaws.com/nodegroup",
		Defaults: Settings{Surge: "0", Unavailable: "1", Timeout: 15 * time.Minute, Soak: time.Minute},
		Flags:    []string{"max-unavailable", "force"},
		Sources:  []string{"https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html"},
		Assumed: []string{"the default update strategy, not the minimal one", "two extra nodes in each zone, which are drained again at the end",
			"a node's replacement is Ready before the next node goes"},
		step: func(s Settings, _, unavailable int64, zones int) scenarios.ReplaceNodes {
			unavailable = min(unavailable, 100) // its quota
			step := scenarios.ReplaceNodes{Unavailable: unavailable, Spare: max(2*int64(zones), unavailable), Cordon: true, Then: "stop",
				Machine: "new", Order: "random"}
			if s.Force {
				step.Then = "delete"
			}
			return step
		},
	}, {
		// Buffer nodes join, as many old nodes at a time are drained and reimaged, and the buffer nodes leave. With a surge, maxUnavailable is
		// only a fallback for a lack of machines. After the drain timeout the upgrade stops, unless undrainable nodes are cordoned. A forced
		// upgrade bypasses budgets.
		ID: "aks", Name: "AKS", Scheme: "azure", PoolLabel: "kubernetes.azure.com/agentpool",
		Defaults: Settings{Surge: "1", Unavailable: "0", Timeout: 30 * time.Minute},
		Flags:    []string{"max-surge", "max-unavailable", "drain-timeout", "soak", "max-blocked", "force"},
		Sources: []string{"https://learn.microsoft.com/en-us/azure/aks/upgrade-aks-node-pools-rolling",
			"https://learn.microsoft.com/en-us/javascript/api/@azure/arm-containerservice/agentpoolupgradesettings"},
		Assumed: []string{"the default surge is 1, as the guide says (the API reference says 10%)",
			"buffer nodes are spread over the zones from a drawn one, and are drained again at the end"},
		step: func(s Settings, surge, unavailable int64, _ int) scenarios.ReplaceNodes {
			step := scenarios.ReplaceNodes{Unavailable: unavailable, Spare: surge, Then: "stop", Machine: "reimaged", Order: "listed"}
			if surge > 0 {
				step.Unavailable = surge
			}
			if s.Force {
				step.Timeout, step.Then = time.Second, "delete"
			}
			return step
		},
	},
}

// ProviderNamed returns the provider with an ID.
func ProviderNamed(id string) (*Provider, error) {
	var ids []string
	for _, p := range Providers {
		ids = append(ids, p.ID)
	}
	if at := slices.Index(ids, id); at >= 0 {
		return Providers[at], nil
	}
	return nil, fmt.Errorf("--provider is %s, not %q", words.OneOf(ids), id)
}

// inPlace reports whether the machines stay as they are.
func (p *Provider) inPlace() bool { return p.Scheme == "" }

// Step returns the step that upgrades a pool, without its target. An error is about the settings.
func (p *Provider) Step(pool *Pool, s Settings) (step scenarios.ReplaceNodes, err error) {
	surge, err := nodesOf("--max-surge", s.Surge, len(pool.Nodes))
	if err != nil {
		return step, err
	}
	unavailable, err := nodesOf("--max-unavailable", s.Unavailable, len(pool.Nodes))
	switch {
	case err != nil:
		return step, err
	case surge+unavailable == 0:
		return step, fmt.Errorf("with these settings %s would upgrade no node at a time: raise --max-unavailable", p.Name)
	case s.Timeout <= 0 || s.Timeout > 24*time.Hour:
		return step, fmt.Errorf("--drain-timeout is more than 0s and at most 24h, not %v", s.Timeout)
	case s.Soak < 0 || s.Soak > 24*time.Hour:
		return step, fmt.Errorf("--soak is from 0s to 24h, not %v", s.Soak)
	case s.Blocked < 0:
		return step, fmt.Errorf("--max-blocked is a number of nodes, not %d", s.Blocked)
	}
	if step = p.step(s, surge, unavailable, len(pool.zones())); step.Timeout == 0 {
		step.Timeout = s.Timeout
	}
	step.Soak, step.Blocked = s.Soak, int64(min(s.Blocked, len(pool.Nodes)))
	return step, nil
}

// nodesOf reads a number of nodes. A percentage is rounded up, as by AKS.
func nodesOf(flag, text string, pool int) (int64, error) {
	value := intstr.Parse(text)
	n, err := intstr.GetScaledValueFromIntOrPercent(&value, pool, true)
	if err != nil || n < 0 {
		return 0, fmt.Errorf("%s is a number of nodes or a percentage, such as 2 or 33%%, not %q", flag, text)
	}
	return int64(min(n, pool)), nil
}
