package cmdline

import (
	"fmt"
	"slices"

	"statefulsim/controller/kinds"
)

// Scale is `scale statefulset/NAME --replicas=N`.
type Scale struct {
	Objects
	Replicas int32
	Current  int64 // the current number that is required; -1: any
}

func (Scale) command() {}

// MostReplicas is the most pods of one set that can be simulated.
const MostReplicas = 100_000

var scaleFlags = selecting.and(flags{"replicas": value, "current-replicas": value})

func parseScale(args input) (Command, error) {
	c, err := cutFlags(args, scaleFlags)
	if err != nil {
		return nil, err
	}
	var s Scale
	if s.Objects, err = c.objects(c.args); err != nil {
		return nil, err
	}
	isDefined := func(name string) bool {
		kind, _ := kinds.Named(name)
		return c.defined.Has(kind)
	}
	others := Objects{Kinds: slices.DeleteFunc(s.Named(), isDefined)} // the definition of a custom kind decides
	if err := others.only([]string{"StatefulSet", "Deployment", "ReplicaSet"}); err != nil {
		return nil, err
	}
	if s.Current, err = c.whole("current-replicas", -1); err != nil {
		return nil, err
	}
	replicas, err := c.whole("replicas", 0)
	switch {
	case err != nil:
		return nil, err
	case !c.has("replicas"):
		return nil, wrongf("--replicas=5", "scale needs the flag --replicas")
	case replicas < 0:
		return nil, wrongf("use 0 or more", "%d is not a valid number of replicas", replicas)
	case replicas > MostReplicas:
		return nil, wrongf(fmt.Sprintf("use 0 to %d", MostReplicas), "%d replicas are more than the %d that can be simulated", replicas, MostReplicas)
	}
	s.Replicas = int32(replicas)
	return s, nil
}
