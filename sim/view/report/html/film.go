package html

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// Film is the data for the animated picture of the cluster. Times are in microseconds.
type Film struct {
	Zones    []filmZone   `json:"zones"`
	Services []string     `json:"services"`
	Clients  []filmClient `json:"clients"`
	Rows     []filmRow    `json:"rows"` // without duplicates
	Keys     []filmKey    `json:"keys"` // each says which rows apply from then on
	Votes    []filmVote   `json:"votes"`
	Requests [][4]int64   `json:"requests"`          // client, end time, duration, and whether it succeeded
	Thinned  bool         `json:"thinned,omitempty"` // some changes have no key

	Subject  story.Subject `json:"subject,omitempty"`  // the picture that a page shows first
	Subjects []filmSubject `json:"subjects,omitempty"` // all pictures that apply
	Diagrams *filmDiagrams `json:"diagrams,omitempty"` // of one cluster

	Ledgers   []filmLedger   `json:"ledgers,omitempty"`   // of all clusters; nil unless the run has logs
	Elections []filmElection `json:"elections,omitempty"` // of all clusters
	Clusters  []filmCluster  `json:"clusters,omitempty"`  // nil unless the run has several
}

type (
	filmZone struct {
		Name  string   `json:"name"`
		Nodes []string `json:"nodes"`
	}
	filmClient struct {
		Name    string      `json:"name"`
		Service int         `json:"service"` // its index, or -1 if it does not exist
		Writes  bool        `json:"writes"`
		Failing [][2]micros `json:"failing"` // the periods in which its requests fail: see MarkFailing
		Zone    string      `json:"zone,omitempty"`
	}
	filmKey struct {
		At   int64 `json:"at"`
		Rows []int `json:"rows"`
	}
	filmVote struct {
		From    string `json:"from"`
		To      string `json:"to"`
		At      int64  `json:"at"`
		Until   int64  `json:"until"` // 0 if no answer came
		Granted bool   `json:"granted"`
	}
)

// filmRow is the state of one thing: a node, a pod, a stray process of a deleted pod, a volume, a Service, a fault, the rest of a large cluster, a
// row of a grid of parts, a whole cluster, or a link.
type filmRow struct {
	Is    string   `json:"is"`
	Name  string   `json:"name"`
	On    string   `json:"on,omitempty"` // the node
	State string   `json:"state,omitempty"`
	Note  string   `json:"note,omitempty"`
	Notes []string `json:"notes,omitempty"` // of a node or a pod, each of which a page may translate. {count} stands for Count
	Count int      `json:"count,omitempty"`
	Truth []string `json:"truth,omitempty"` // what is true of a pod although the API server says otherwise
	To    []string `json:"to,omitempty"`    // the pods that a Service reaches, the parts in a grid, or the clients of a cluster
	Share string   `json:"share,omitempty"` // the parts that a pod leads and keeps
	Cells string   `json:"cells,omitempty"` // see partRows

	Volume string     `json:"volume,omitempty"` // the PersistentVolume of a claim
	Sides  [][]string `json:"sides,omitempty"`  // of a network fault: the nodes, pods and clients from which it stops messages, and those to which

	Off      bool `json:"off,omitempty"`      // the node's machine neither runs nor starts
	OneWay   bool `json:"oneWay,omitempty"`   // the fault lets answers through
	Copy     bool `json:"copy,omitempty"`     // the cluster follows another one
	Leads    bool `json:"leads,omitempty"`    // the process in the pod is a primary, whatever its label says
	Done     bool `json:"done,omitempty"`     // the pod has completed
	Unready  bool `json:"unready,omitempty"`  // its first note says only that it is not Ready
	Promoted bool `json:"promoted,omitempty"` // it is the primary, and still labelled as a replica

	zone   string // of the node
	member bool   // the pod has a role in a database
}

// Limits of the size of a film, and of the time that it takes to make it.
const (
	mostKeys, leastKeys = 3000, 100
	mostStates          = 200_000 // keys times the things in the cluster
	mostMoving          = 20_000  // requests
)

// FilmOf returns the picture of a run. If the cluster changes too often the film leaves out changes, but it is exact at the given instants.
func FilmOf(s *story.Story, exactAt ...time.Duration) *Film { return filmOf(s.World(), exactAt) }

func clusterFilm(s *story.Story, exactAt []time.Duration) *Film {
	all := changes(s)
	some := thinned(all, min(max(mostStates/(len(s.Lanes)+1), leastKeys), mostKeys))
	part := cropOf(s, inOrder(thinned(all, 20), exactAt))
	f, places := &Film{Zones: []filmZone{}, Rows: []filmRow{}, Thinned: len(some) < len(all)}, map[string]int{}
	f.Diagrams = diagramsOf(s)
	f.Diagrams.addBackups(exactAt)
	for _, at := range inOrder(some, exactAt) {
		scene, key := s.At(at), filmKey{At: at.Microseconds(), Rows: []int{}}
		rows := part.of(rowsOf(s.Rec, scene))
		for i := range rows {
			key.Rows = append(key.Rows, f.place(places, &rows[i]))
		}
		if n := len(f.Keys); n == 0 || !slices.Equal(f.Keys[n-1].Rows, key.Rows) {
			f.Keys = append(f.Keys, key)
		}
		f.addNodes(scene, part)
		f.Diagrams.addScene(scene)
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
	for i := range s.Rec.Primaries {
		all = append(all, s.Rec.Primaries[i].From, s.Rec.Primaries[i].Until)
	}
	for i := range s.Rec.Events {
		if e := &s.Rec.Events[i]; visible(e) {
			all = append(all, e.At)
		}
	}
	return inOrder(all, s.PartChanges())
}

func inOrder(instants ...[]time.Duration) []time.Duration {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(instants...))))
}

// visible reports whether an event may change the picture although no lane changes.
func visible(e *record.Event) bool {
	switch e.Kind {
	case "StatefulSet", "EndpointSlice", "VolumeAttachment", trace.KindStep, trace.KindContainer, trace.KindPrimary:
		return e.Level < record.Detail || e.Kind != trace.KindContainer
	case trace.KindPeer, trace.KindMember:
		return e.Verb == trace.VerbBecome || e.Kind == trace.KindMember && (e.Verb == trace.VerbRefuse || e.Verb == trace.VerbServe)
	}
	return false
}

// Shows reports whether a phrase is among the notes of the picture.
func (f *Film) Shows(phrase string) bool {
	return slices.ContainsFunc(f.Rows, func(r filmRow) bool {
		return r.Note == phrase || slices.Contains(r.Notes, phrase) || slices.Contains(r.Truth, phrase)
	}) ||
		slices.ContainsFunc(f.Clusters, func(c filmCluster) bool { return c.Film.Shows(phrase) })
}

// place returns the index of a row in the table, and adds the row if it is new.
func (f *Film) place(places map[string]int, r *filmRow) int {
	text := marshalled(r)
	at, known := places[string(text)]
	if !known {
		at = len(f.Rows)
		places[string(text)] = at
		f.Rows = append(f.Rows, *r)
	}
	return at
}

// addNodes adds the new nodes of a scene. Nodes keep their places after they are gone.
func (f *Film) addNodes(scene *story.Scene, part crop) {
	for n := range scene.Nodes() {
		name, zone := words.Printable(n.Name), words.Printable(n.Zone)
		if !part.shows(name) {
			continue
		}
		at := slices.IndexFunc(f.Zones, func(have filmZone) bool { return have.Name == zone })
		if at < 0 {
			at, f.Zones = len(f.Zones), append(f.Zones, filmZone{Name: zone})
		}
		if !slices.Contains(f.Zones[at].Nodes, name) {
			f.Zones[at].Nodes = append(f.Zones[at].Nodes, name)
		}
	}
}

// cast adds the clients with their requests, and the votes.
func (f *Film) cast(s *story.Story) {
	f.Services = []string{}
	for _, r := range f.Rows {
		asked := func(c lang.Client) bool { return serviceOf(&c) == r.Name }
		if r.Is == "service" && !slices.Contains(f.Services, r.Name) && (len(f.Services) < mostServices || slices.ContainsFunc(s.Rec.Scenario.Clients, asked)) {
			f.Services = append(f.Services, r.Name)
		}
	}
	f.Clients = []filmClient{}
	for _, c := range s.Rec.Scenario.Clients {
		f.Clients = append(f.Clients, filmClient{words.Printable(c.Name), slices.Index(f.Services, serviceOf(&c)), c.Writes, [][2]micros{},
			words.Printable(c.Zone)})
	}
	f.Votes = []filmVote{}
	for _, b := range slices.SortedStableFunc(slices.Values(append(s.Ballots(), s.Rec.Ballots...)), func(a, b story.Ballot) int { return cmp.Compare(a.At, b.At) }) {
		f.Votes = append(f.Votes, filmVote{words.Printable(b.From), words.Printable(b.To), b.At.Microseconds(), b.Until.Microseconds(), b.Granted})
	}
	f.Requests = requestsOf(s.Rec)
}

func serviceOf(c *lang.Client) string {
	return words.Printable(trace.Name(c.Namespace, c.Service))
}

// trouble says how bad the picture looks at an instant.
func (f *Film) trouble(at micros) (n int) {
	key := sort.Search(len(f.Keys), func(i int) bool { return f.Keys[i].At > int64(at) }) - 1
	for _, place := range f.Keys[max(key, 0)].Rows {
		n += f.Rows[place].trouble()
	}
	for _, c := range f.Clusters {
		n += c.Film.trouble(at)
	}
	if slices.ContainsFunc(f.Clients, func(c filmClient) bool {
		return slices.ContainsFunc(c.Failing, func(p [2]micros) bool { return p[0] <= at && at < p[1] })
	}) {
		n += 4
	}
	return n
}
