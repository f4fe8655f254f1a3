package html

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/explain"
	"statefulsim/sim/invariants"
	"statefulsim/sim/story"
	"statefulsim/sim/trace"
)

// Film is the data for the animated picture of the cluster. Times are in microseconds.
type Film struct {
	Zones    []filmZone   `json:"zones"`
	Services []string     `json:"services"`
	Clients  []filmClient `json:"clients"`
	Rows     []filmRow    `json:"rows"` // without duplicates
	Keys     []filmKey    `json:"keys"` // each says which rows apply from then on
	Marks    []filmMark   `json:"marks"`
	Votes    []filmVote   `json:"votes"`
	Requests [][4]int64   `json:"requests"` // client, end time, duration, and whether it succeeded
}

type (
	filmZone struct {
		Name  string   `json:"name"`
		Nodes []string `json:"nodes"`
	}
	filmClient struct {
		Name    string `json:"name"`
		Service int    `json:"service"` // its index, or -1 if it does not exist
		Writes  bool   `json:"writes"`
	}
	filmKey struct {
		At   int64 `json:"at"`
		Rows []int `json:"rows"`
	}
	filmMark struct {
		At   int64  `json:"at"`
		Kind string `json:"kind"`
		Text string `json:"text"`
	}
	filmVote struct {
		From    string `json:"from"`
		To      string `json:"to"`
		At      int64  `json:"at"`
		Until   int64  `json:"until"` // 0 if no answer came
		Granted bool   `json:"granted"`
	}
)

// filmRow is the state of one thing: a node, a pod, a stray process of a deleted pod, a volume, or a Service.
type filmRow struct {
	Is    string   `json:"is"`
	Name  string   `json:"name"`
	On    string   `json:"on,omitempty"` // the node
	State string   `json:"state,omitempty"`
	Note  string   `json:"note,omitempty"`
	To    []string `json:"to,omitempty"` // the pods that a Service reaches
}

// Beyond these limits the picture would be unreadable.
const (
	mostNodes, mostPods  = 16, 40
	mostKeys, mostMoving = 3000, 20_000
)

// FilmOf returns the picture of a run, or nil if there is too much to show.
func FilmOf(s *story.Story) *Film {
	instants := changes(s)
	if len(s.Rec.Scenario.Cluster.Nodes) > mostNodes || len(instants) > mostKeys {
		return nil
	}
	f, places := &Film{Zones: []filmZone{}, Rows: []filmRow{}}, map[string]int{}
	for _, at := range instants {
		scene, key := s.At(at), filmKey{At: at.Microseconds(), Rows: []int{}}
		rows := rowsOf(scene)
		if len(rows) > 3*mostPods+mostNodes {
			return nil
		}
		for i := range rows {
			key.Rows = append(key.Rows, f.place(places, &rows[i]))
		}
		if n := len(f.Keys); n == 0 || !slices.Equal(f.Keys[n-1].Rows, key.Rows) {
			f.Keys = append(f.Keys, key)
		}
		f.addNodes(scene)
	}
	f.cast(s)
	return f
}

// changes returns the instants at which the picture may change, beginning with 0.
func changes(s *story.Story) []time.Duration {
	all := []time.Duration{0}
	for i := range s.Lanes {
		for _, span := range s.Lanes[i].Spans {
			all = append(all, span.From, span.Until)
		}
	}
	for i := range s.Rec.Events {
		if e := &s.Rec.Events[i]; e.Kind == "EndpointSlice" || e.Kind == "VolumeAttachment" || e.Kind == trace.KindStep || e.Kind == trace.KindPeer && e.Verb == trace.VerbBecome ||
			e.Kind == trace.KindMember && slices.Contains([]string{trace.VerbBecome, trace.VerbRefuse, trace.VerbServe}, e.Verb) {
			all = append(all, e.At)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// place returns the index of a row in the table, and adds the row if it is new.
func (f *Film) place(places map[string]int, r *filmRow) int {
	text, err := json.Marshal(r)
	if err != nil {
		panic(err) // it has only strings
	}
	at, known := places[string(text)]
	if !known {
		at = len(f.Rows)
		places[string(text)] = at
		f.Rows = append(f.Rows, *r)
	}
	return at
}

// addNodes adds the new nodes of a scene. Nodes keep their places after they are gone.
func (f *Film) addNodes(scene *story.Scene) {
	for _, z := range scene.Zones {
		at := slices.IndexFunc(f.Zones, func(have filmZone) bool { return have.Name == words.Printable(z.Name) })
		if at < 0 {
			at = len(f.Zones)
			f.Zones = append(f.Zones, filmZone{Name: words.Printable(z.Name), Nodes: []string{}})
		}
		for i := range z.Nodes {
			if name := words.Printable(z.Nodes[i].Name); !slices.Contains(f.Zones[at].Nodes, name) {
				f.Zones[at].Nodes = append(f.Zones[at].Nodes, name)
			}
		}
	}
}

// rowsOf returns the state of everything in a scene.
func rowsOf(scene *story.Scene) (rows []filmRow) {
	add := func(r filmRow) {
		r.Name, r.On, r.Note = words.Printable(r.Name), words.Printable(r.On), words.Printable(r.Note)
		rows = append(rows, r)
	}
	for n := range scene.Nodes() {
		note := explain.NodeTrouble(n)
		if n.Cut {
			note = strings.TrimPrefix(note+", cut off", ", ")
		}
		add(filmRow{Is: "node", Name: n.Name, State: string(explain.NodeState(n)), Note: note})
		for i := range n.Strays {
			add(filmRow{Is: "stray", Name: trace.Name(n.Strays[i].Namespace, n.Strays[i].Name), On: n.Name, State: string(story.Broken), Note: "still running although deleted"})
		}
	}
	for p := range scene.Pods() {
		add(filmRow{Is: "pod", Name: trace.Name(p.Namespace, p.Name), On: p.Node, State: string(p.State), Note: strings.Join(podNotes(scene, p), ", ")})
	}
	for i := range scene.Links {
		add(filmRow{Is: "fault", Name: scene.Links[i].Text})
	}
	for i := range scene.Claims {
		v := &scene.Claims[i]
		for _, node := range slices.Concat(v.Attached, v.Detaching) {
			add(filmRow{Is: "volume", Name: trace.Name(v.Namespace, v.Claim), On: node, State: string(attachedState(scene, v, node))})
		}
	}
	for i := range scene.Services {
		r := filmRow{Is: "service", Name: trace.Name(scene.Services[i].Namespace, scene.Services[i].Name)}
		for _, pod := range scene.Services[i].Reaches {
			r.To = append(r.To, words.Printable(trace.Name(scene.Services[i].Namespace, pod)))
		}
		add(r)
	}
	return rows
}

// podNotes returns what distinguishes a pod: its state or role, what it is in its database if that is something else, and its revision while
// its set is being updated.
func podNotes(scene *story.Scene, p *story.Pod) (notes []string) {
	if note := podNote(p); note != "" {
		notes = append(notes, note)
	}
	for i := range scene.Groups {
		for _, peer := range scene.Groups[i].Peers {
			switch {
			case !peer.Runs || peer.Pod != trace.Name(p.Namespace, p.Name):
			case story.Reports(scene.Groups[i].Runs):
				notes = append(slices.DeleteFunc(notes, func(note string) bool { return note == p.Role }), peer.Role) // its own word instead of its label
				if peer.Trouble != nil {
					notes = append(notes, "does not serve")
				}
			case peer.Role == "Candidate":
				notes = append(notes, "candidate")
			case peer.Role == "Leader" && p.Role != "primary":
				notes = append(notes, "leads")
			}
		}
	}
	if set := scene.Set(trace.Name(p.Namespace, p.Set)); p.Set != "" && set != nil && set.Current != set.Update && set.Current != "" {
		notes = append(notes, map[bool]string{true: "new revision", false: "old revision"}[p.Update])
	}
	return notes
}

// podNote returns the most important fact about a pod.
func podNote(p *story.Pod) string {
	switch {
	case p.Twice != nil:
		return "runs twice"
	case p.Off:
		return "its machine is off"
	case p.Rivals != nil:
		return "one of " + strconv.Itoa(len(p.Rivals)+1) + " primaries"
	case p.Status != "Running":
		return p.Status
	case !p.Ready:
		return "not Ready"
	}
	return p.Role
}

// attachedState returns the state of a volume on a node. It is Broken if the pod that needs the volume is on another node.
func attachedState(scene *story.Scene, v *story.Volume, node string) story.State {
	if pod := scene.Pod(trace.Name(v.Namespace, v.Pod)); v.Pod != "" && pod != nil && pod.Node != node {
		return story.Broken
	}
	return story.Serving
}

// uids matches the UIDs that distinguish two pods with the same name. The picture does not need them, because it shows both pods.
var uids = regexp.MustCompile(` \(UID [0-9a-f-]+\)`)

// cast adds the clients with their requests, the votes, and the captions for the turning points.
func (f *Film) cast(s *story.Story) {
	f.Services = []string{}
	for _, r := range f.Rows {
		if r.Is == "service" && !slices.Contains(f.Services, r.Name) {
			f.Services = append(f.Services, r.Name)
		}
	}
	f.Clients = []filmClient{}
	for _, c := range s.Rec.Scenario.Clients {
		f.Clients = append(f.Clients, filmClient{words.Printable(c.Name), slices.Index(f.Services, words.Printable(c.Service)), c.Writes})
	}
	f.Marks = []filmMark{}
	for _, m := range s.Marks {
		if m.Kind != story.PassMark {
			f.Marks = append(f.Marks, filmMark{m.At.Microseconds(), string(m.Kind), words.Printable(uids.ReplaceAllString(m.Text, ""))})
		}
	}
	f.Votes = []filmVote{}
	for _, b := range s.Ballots() {
		f.Votes = append(f.Votes, filmVote{words.Printable(b.From), words.Printable(b.To), b.At.Microseconds(), b.Until.Microseconds(), b.Granted})
	}
	f.Requests = requestsOf(s.Rec)
}

// requestsOf returns the requests of clients in the order in which they ended. For a long run it returns none, because there would be too many to
// follow.
func requestsOf(rec *sim.Recording) [][4]int64 {
	all := [][4]int64{}
	if len(rec.Requests) > mostMoving {
		return all
	}
	for i := range rec.Requests {
		r, ok := &rec.Requests[i], int64(0)
		if r.Outcome == invariants.Acknowledged {
			ok = 1
		}
		all = append(all, [4]int64{int64(r.Client), r.Until.Microseconds(), (r.Until - r.From).Microseconds(), ok})
	}
	return all
}
