package elastic

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"statefulsim/sim/trace"
)

// configure sets the number of replicas and the delay of an index, and returns the number of shards if the call has one.
func configure(ix *index, c call) (shards int, err error) {
	for _, full := range slices.Sorted(maps.Keys(c.body)) {
		key, value := "index."+strings.TrimPrefix(strings.TrimPrefix(full, "settings."), "index."), c.body[full]
		switch n, err := strconv.Atoi(value); {
		case key == replicasKey && err == nil && n >= 0 && n < 100:
			ix.Copies = n + 1
		case key == shardsKey && err == nil && n > 0 && n <= 1024:
			shards = n
		case key == delayKey && duration(value, -1) >= 0:
			ix.Delay = duration(value, 0)
		default:
			return 0, fmt.Errorf("%s: %q is not simulated; these settings are: %q", full, value, []string{shardsKey, replicasKey, delayKey})
		}
	}
	return shards, nil
}

func missingIndex(name string) error { return fmt.Errorf("%s: no such index [%s]", noIndex, name) }

func indexSettings(_ *Server, st *state, c call) error {
	if shards, err := configure(&index{}, c); err != nil || shards > 0 {
		return cmp.Or(err, errors.New("the number of shards of an index is final"))
	}
	if len(c.names) > 0 && st.index(c.names[0]) == nil {
		return missingIndex(c.names[0])
	}
	for i := range st.Indices {
		if ix := &st.Indices[i]; len(c.names) == 0 || ix.Name == c.names[0] {
			_, _ = configure(ix, c) // checked above
		}
	}
	return nil
}

func createIndex(s *Server, st *state, c call) error {
	wanted := index{Copies: 2, Delay: s.delay}
	shards, err := configure(&wanted, c)
	if err != nil || st.index(c.names[0]) != nil {
		return cmp.Or(err, fmt.Errorf("resource_already_exists_exception: index [%s] already exists", c.names[0]))
	}
	s.create(st, c.names[0], cmp.Or(shards, 1), wanted.Copies).Delay = wanted.Delay
	st.Filled = st.Filled || c.names[0] == clientIndex
	return nil
}

func deleteIndex(_ *Server, st *state, c call) error {
	if st.index(c.names[0]) == nil {
		return missingIndex(c.names[0])
	}
	st.Indices = slices.DeleteFunc(st.Indices, func(ix index) bool { return ix.Name == c.names[0] })
	return nil
}

// forcePrimary is the last resort for a red shard: a copy that has missed writes, or an empty one.
func forcePrimary(s *Server, st *state, c call) error {
	if len(c.body) == 0 {
		return nil
	}
	kind := "allocate_stale_primary"
	field := func(name string) string { return c.body["commands.0."+kind+"."+name] }
	empty := field("index") == ""
	if empty {
		kind = "allocate_empty_primary"
	}
	ix, n := st.index(field("index")), st.named(trace.Name(s.Pod.Namespace, field("node")))
	number, err := strconv.Atoi(field("shard"))
	if len(c.body) > 4 || ix == nil || n == nil || !n.data() || err != nil || number < 0 || number >= len(ix.Shards) {
		return errors.New("reroute takes one command, allocate_stale_primary or allocate_empty_primary, with an index, a shard and a data node of the cluster")
	}
	sh := &ix.Shards[number]
	switch {
	case field("accept_data_loss") != "true":
		return errors.New("this can lose data: confirm it by setting accept_data_loss to true")
	case sh.Primary != "":
		return fmt.Errorf("primary %s is already assigned", ix.part(number))
	case !empty && sh.on(n.Disk) == nil:
		return fmt.Errorf("no data for shard %s on node %s", ix.part(number), field("node"))
	}
	own := placed{Node: n.Name, Disk: n.Disk, ID: st.Version, Stage: started, InSync: true}
	if empty {
		own.Stage, own.InSync = initializing, false
	}
	*sh = shard{Term: st.Version, Primary: n.Disk, Copies: []placed{own}, Fresh: empty}
	return nil
}
