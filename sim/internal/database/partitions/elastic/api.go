package elastic

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/sim/trace"
)

// call is a request to the REST API.
type call struct {
	names []string // what stands for the words in capitals in its route
	query url.Values
	body  map[string]string // by the keys of all levels, joined with dots
}

type route struct {
	words string
	run   func(s *Server, c call, done func(error))
}

var routes = []route{
	{"GET _cluster/health", (*Server).clusterHealth},
	{"PUT _cluster/settings", onMaster(clusterSettings)},
	{"POST _cluster/voting_config_exclusions", (*Server).excludeVoters},
	{"DELETE _cluster/voting_config_exclusions", onMaster(func(_ *Server, st *state, _ call) error { st.Retired = nil; return nil })},
	{"POST _cluster/reroute", onMaster(forcePrimary)},
	{"POST _flush", func(s *Server, _ call, done func(error)) { s.store.translog.Sync(func() { done(nil) }) }},
	{"PUT _snapshot/REPOSITORY/SNAPSHOT", (*Server).snapshot},
	{"POST _snapshot/REPOSITORY/SNAPSHOT/_restore", (*Server).restore},
	{"PUT _ilm/policy/NAME", onMaster(putPolicy)},
	{"PUT _all/_settings", onMaster(indexSettings)},
	{"PUT INDEX/_settings", onMaster(indexSettings)},
	{"PUT INDEX", onMaster(createIndex)},
	{"DELETE INDEX", onMaster(deleteIndex)},
}

func onMaster(f func(master *Server, st *state, c call) error) func(*Server, call, func(error)) {
	return func(s *Server, c call, done func(error)) {
		s.order(func(master *Server, st *state) error { return f(master, st, c) }, done)
	}
}

var (
	restCall    = lazy.Regexp(`(?s)^(?:(GET|PUT|POST|DELETE) +)?/?([^\s?]+)(?:\?(\S*))?\s*(.*)$`)
	placeholder = lazy.Regexp(`\b(REPOSITORY|SNAPSHOT|NAME|INDEX)\b`)
)

// Command takes a request as Kibana's console does, or a command of the node tool.
func (s *Server) Command(command string, done func(error)) {
	command = strings.TrimSpace(command)
	if command == s.tool(detach) || command == s.tool(unsafeBoot) {
		s.repair(command == s.tool(unsafeBoot), done)
		return
	}
	known, m := []string{s.tool(detach), s.tool(unsafeBoot)}, restCall.FindStringSubmatch(command)
	for _, r := range routes {
		if known = append(known, r.words); m == nil {
			continue
		}
		pattern := regexp.MustCompile("^" + placeholder.ReplaceAllString(r.words, `([a-z0-9][a-z0-9_.-]*)`) + "$")
		if names := pattern.FindStringSubmatch(cmp.Or(m[1], "GET") + " " + m[2]); names != nil {
			if c, err := parseCall(names[1:], m[3], m[4]); err != nil {
				done(err)
			} else {
				r.run(s, c, done)
			}
			return
		}
	}
	done(s.Unknown(command, known...))
}

func parseCall(names []string, query, body string) (c call, err error) {
	c = call{names: names, body: map[string]string{}}
	if c.query, err = url.ParseQuery(query); err != nil {
		return c, err
	}
	var tree map[string]any
	if err := json.Unmarshal([]byte(cmp.Or(body, "{}")), &tree); err != nil {
		return c, fmt.Errorf("the body is no JSON object: %w", err)
	}
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		flatten(key, tree[key], c.body)
	}
	return c, nil
}

func flatten(key string, value any, into map[string]string) {
	switch value := value.(type) {
	case map[string]any:
		if len(value) == 0 {
			into[key] = ""
		}
		for _, inner := range slices.Sorted(maps.Keys(value)) {
			flatten(key+"."+inner, value[inner], into)
		}
	case []any:
		for i, item := range value {
			flatten(key+"."+strconv.Itoa(i), item, into)
		}
	case nil:
		into[key] = ""
	default:
		into[key] = fmt.Sprint(value)
	}
}

func (c call) timeout() time.Duration { return duration(c.query.Get("timeout"), 30*time.Second) }

func (s *Server) clusterHealth(c call, done func(error)) {
	worst := slices.Index(colours, cmp.Or(c.query.Get("wait_for_status"), "red"))
	nodes, err := strconv.Atoi(strings.TrimPrefix(cmp.Or(c.query.Get("wait_for_nodes"), "0"), ">="))
	if worst < 0 || err != nil {
		done(errors.New("wait_for_status takes green, yellow or red, and wait_for_nodes a number such as 3 or >=3"))
		return
	}
	s.awaitWithin(c.timeout(), func() bool {
		busy := false
		s.applied.eachShard(func(_ ref, _ *index, sh *shard) {
			for _, on := range sh.Copies {
				moves := on.Replaces != ""
				busy = busy || moves && c.query.Get("wait_for_no_relocating_shards") == "true" ||
					!moves && on.Stage == initializing && c.query.Get("wait_for_no_initializing_shards") == "true"
			}
		})
		return s.master != "" && s.health <= colour(worst) && len(s.applied.Nodes) >= nodes && !busy
	}, func() error {
		if s.master == "" {
			return errNoMaster
		}
		return fmt.Errorf("timed out: the cluster is %s, with %d nodes", colours[s.health], len(s.applied.Nodes))
	}, done)
}

func (st *state) set(key, value string) {
	if st.Settings == nil {
		st.Settings = map[string]string{}
	}
	st.Settings[key] = value
}

func clusterSettings(_ *Server, st *state, c call) error {
	changes := map[string]string{}
	for _, full := range slices.Sorted(maps.Keys(c.body)) {
		scope, key, _ := strings.Cut(full, ".")
		switch value := c.body[full]; {
		case scope != "persistent" && scope != "transient" || !slices.Contains(clusterKeys, key):
			return fmt.Errorf("the setting %s is not simulated; under persistent or transient these are: %q", full, clusterKeys)
		case key == enableKey && !slices.Contains([]string{"", "all", "primaries", "new_primaries", "none"}, value),
			key == rateKey && value != "" && byteSize(value, -1) < 0, key == pollKey && value != "" && duration(value, 0) < time.Second:
			return fmt.Errorf("illegal value [%s] for setting [%s]", value, key)
		default:
			changes[key] = value
		}
	}
	for key, value := range changes {
		st.set(key, value)
	}
	return nil
}

// excludeVoters ends when the nodes have left the voting configuration (TransportAddVotingConfigExclusionsAction.java).
func (s *Server) excludeVoters(c call, done func(error)) {
	var names []string
	for pod := range strings.FieldsFuncSeq(c.query.Get("node_names"), func(r rune) bool { return r == ',' }) {
		names = append(names, trace.Name(s.Pod.Namespace, pod))
	}
	if names == nil {
		done(errors.New("name the nodes with ?node_names=A,B"))
		return
	}
	s.order(func(_ *Server, st *state) error { st.Retired = slices.Concat(st.Retired, names); return nil }, func(err error) {
		if err != nil {
			done(err)
			return
		}
		s.awaitWithin(c.timeout(), func() bool {
			return !slices.ContainsFunc(s.applied.Voters, func(disk string) bool { return slices.Contains(names, nameOf(disk)) })
		}, func() error { return errors.New("timed out waiting for voting config exclusions to take effect") }, done)
	})
}

// repair is the node tool, which runs only while the node is stopped. So the process ends, and the next one finds the changed files.
func (s *Server) repair(bootstrap bool, done func(error)) {
	old := s.kept.Accepted
	if bootstrap && (old == nil || old.Cluster == "") {
		done(errors.New("unsafe-bootstrap needs a master-eligible node that has been in a cluster"))
		return
	}
	s.kept.Cluster, s.kept.Term, s.kept.Accepted = "", 0, nil
	if bootstrap {
		st := old.clone()
		st.Cluster, st.Founded, st.Voters, st.Settled, st.Retired = s.newUUID(), s.Host.Now(), []string{s.self.Disk}, []string{s.self.Disk}, nil
		s.kept.Cluster, s.kept.Term, s.kept.Accepted = st.Cluster, st.Term, st
	} else if s.roles.Master {
		s.kept.Accepted = &state{} // without voters it must join an elected master
	}
	s.Save(stateFile, &s.kept)
	s.note("stops, because the tool needs its data path")
	done(nil)
	s.Host.Exit(trace.ReasonCompleted, 0, trace.Headline)
}
