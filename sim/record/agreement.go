package record

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
)

// Agreement is how far the copy of a real cluster is that cluster. The dump has what the real controllers decided, so whatever ours change
// in it before anything has happened is a difference.
type Agreement struct {
	Objects     int           // of the simulated kinds in the dump
	Differences []Difference  // at most one for each object, in the order in which they showed
	Unsimulated []Unsimulated // by kind and name
}

// Difference is an object that our controllers do not leave as the dump has it.
type Difference struct {
	Object     store.Key
	Controller string // the one that wrote
	Field      string // the first that differs: "status.readyReplicas"; "" if the object was created or deleted
	Dump, Ours string // its values as JSON; "" where it is missing
	Created    bool   // the dump lacks the object
}

// Unsimulated is something that acts in the real cluster, and that the copy only approximates or leaves out.
type Unsimulated struct {
	Kind    Outsider
	Name    string      // the owners' kind, the webhook's configuration, the scheduler, the autoscaler, the version, or the database
	Instead string      // for OtherVersion: the one that is simulated
	Misfit  Misfit      // for Protocol; for PlainServers only the Model that the run left out, if there is one
	Objects []store.Key // the pods that depend on it, sorted; nil: the whole cluster does
}

// Outsider is a kind of Unsimulated.
type Outsider string

// The outsiders.
const (
	OtherController Outsider = "controller" // its pods come back as their owner's other pods are
	SetOperator     Outsider = "operator"   // it manages a StatefulSet, which only its own controller does in the copy
	EvictionWebhook Outsider = "webhook"    // it is not called
	OtherScheduler  Outsider = "scheduler"  // the default scheduler places its pods
	NodeAutoscaler  Outsider = "autoscaler" // it adds no nodes, which matters if a pod stays Pending
	OtherVersion    Outsider = "version"
	Protocol        Outsider = "protocol" // of a database whose model cannot be brought into the state of the dump; its sets run as plain

	// PlainServers is clustered software that has no model, or whose model the run has left out.
	PlainServers Outsider = "plain-servers"
)

// Misfit is how the model of a database differs from a dump.
type Misfit struct {
	Model  string
	Why    Unfit
	Member string // a simulated member that does not serve, and why; may be ""
}

// Unfit is a reason for that, as a clause.
type Unfit string

// The reasons.
const (
	LacksVolumes   Unfit = "the dump lacks its volumes"
	DoesNotForm    Unfit = "its members do not form a cluster with the settings in the dump"
	OtherPrimary   Unfit = "it cannot have the primary that the dump shows"
	OtherReadiness Unfit = "a pod that is Ready in the dump would fail its probes"
)

// Agreeing returns how many objects of the dump our controllers leave as they are.
func (a *Agreement) Agreeing() int {
	return a.Objects - len(Only(a.Differences, func(d Difference) bool { return !d.Created }))
}

// Affecting returns the outsiders on which an answer depends: those of the pods that it is about, the version, and, if a pod stays
// Pending, the autoscalers. Their Objects are cut down to those pods.
func (a *Agreement) Affecting(about func(pod store.Key) bool, pending bool) (found []Unsimulated) {
	for _, u := range a.Unsimulated {
		everywhere := u.Objects == nil && (u.Kind != NodeAutoscaler || pending)
		if u.Objects = Only(u.Objects, about); everywhere || len(u.Objects) > 0 {
			found = append(found, u)
		}
	}
	return found
}

// How many objects a sentence names, and the longest value that it quotes.
const (
	mostNamed    = 3
	longestValue = 40
)

// String returns "agrees with your cluster in 1,204 of 1,206 objects; …", with the first differences.
func (a *Agreement) String() string {
	text := fmt.Sprintf("agrees with your cluster in %s of %s objects", words.Thousands(a.Agreeing()), words.Thousands(a.Objects))
	if a.Agreeing() == a.Objects {
		text = fmt.Sprintf("agrees with your cluster in all %s objects", words.Thousands(a.Objects))
	}
	rest := slices.Clone(a.Differences)
	for _, u := range a.Unsimulated {
		before := len(rest)
		if u.Kind == OtherScheduler {
			rest = slices.DeleteFunc(rest, func(d Difference) bool { return slices.Contains(u.Objects, d.Object) })
		}
		if n := before - len(rest); n > 0 {
			text += fmt.Sprintf("; %s %s to the scheduler %s", words.Count(n, "pod"), words.Plural(n, "belongs", "belong"), u.Name)
		}
	}
	for _, d := range rest[:min(len(rest), mostNamed)] {
		text += "; " + d.String()
	}
	if len(rest) > mostNamed {
		text += fmt.Sprintf("; and %s more", words.Thousands(len(rest)-mostNamed))
	}
	return text
}

// String returns "StatefulSet shop/db has status.readyReplicas 2, and would have 3".
func (d Difference) String() string {
	switch {
	case d.Created:
		return d.Object.String() + " would be created"
	case d.Field == "":
		return d.Object.String() + " would be deleted"
	case len(d.Dump) > longestValue || len(d.Ours) > longestValue:
		return fmt.Sprintf("%s would have another %s", d.Object, d.Field)
	case d.Dump == "":
		return fmt.Sprintf("%s would get %s %s", d.Object, d.Field, d.Ours)
	case d.Ours == "":
		return fmt.Sprintf("%s would lose %s", d.Object, d.Field)
	}
	return fmt.Sprintf("%s has %s %s, and would have %s", d.Object, d.Field, d.Dump, d.Ours)
}

// String says what is not simulated, and what the copy does instead.
func (u Unsimulated) String() string {
	switch u.Kind {
	case OtherController:
		return fmt.Sprintf("the controller of %s is not simulated: its pods come back as they were%s", u.Name, u.pods())
	case SetOperator:
		return "the operator of " + u.Name + " is not simulated: it may move a primary off a cordoned node, replace pods, or undo changes to its sets"
	case EvictionWebhook:
		return fmt.Sprintf("the webhook %s is not called: it may refuse evictions%s", u.Name, u.pods())
	case OtherScheduler:
		return fmt.Sprintf("the scheduler %s is not simulated: the default scheduler places its pods%s",
			u.Name, u.pods())
	case Protocol:
		text := fmt.Sprintf("%s is simulated as plain servers, not as %s: %s", u.Name, u.Misfit.Model, u.Misfit.Why)
		if u.Misfit.Member != "" {
			text += " (" + u.Misfit.Member + ")"
		}
		return text
	case PlainServers:
		return "the clustering of " + u.Name + " is not simulated: sim only counts its Ready pods"
	case NodeAutoscaler:
		return u.Name + " is not simulated: it may add nodes for Pending pods"
	}
	return fmt.Sprintf("Kubernetes %s is not simulated: the copy runs %s", u.Name, u.Instead)
}

func (u Unsimulated) pods() string {
	if len(u.Objects) == 0 {
		return ""
	}
	var names []string
	for _, key := range u.Objects[:min(len(u.Objects), mostNamed)] {
		names = append(names, key.Namespace+"/"+key.Name)
	}
	if more := len(u.Objects) - len(names); more > 0 {
		names = append(names, words.Thousands(more)+" more")
	}
	return " (" + strings.Join(names, ", ") + ")"
}
