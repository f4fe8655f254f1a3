package profile

import (
	"slices"

	"statefulsim/scenarios/software/settings"
)

// Operation is what a profile knows of running its software in a pod. A list in a team's file replaces the built-in one.
type Operation struct {
	Probes  Probes   `yaml:"probes"`
	Scripts Scripts  `yaml:"scripts"`
	Needs   Needs    `yaml:"needs"`
	Backups []Backup `yaml:"backups"`
}

// Condition is an expression about the first pod. In a "when" the empty one holds; elsewhere it does not.
type Condition string

// Probes is how a server answers probes. Its ports are numbers, or "port" for the one of its clients.
type Probes struct {
	Early   []string `yaml:"early"`   // the ports that it opens before it has recovered its data
	Late    []string `yaml:"late"`    // those at which it answers only then
	Peers   int32    `yaml:"peers"`   // the one at which members talk to each other
	Members []int32  `yaml:"members"` // others that are not for clients

	Quick      Condition `yaml:"quick"`      // its start takes no longer with more data
	Small      Condition `yaml:"small"`      // it has too little to recover for that to matter
	Slow       bool      `yaml:"slow"`       // it takes minutes to start even without data
	Prompt     bool      `yaml:"prompt"`     // it serves seconds after its start, unless it has much to recover
	Blind      bool      `yaml:"blind"`      // it answers any probe of one member as soon as it runs
	OpensLate  Condition `yaml:"opensLate"`  // a member opens its port for clients only once others run
	LooksUpAll Condition `yaml:"looksUpAll"` // the image's script waits for the names of all members
	NoLiveness bool      `yaml:"noLiveness"` // its maintainers advise against a livenessProbe
	Unready    bool      `yaml:"unready"`    // people have to reach pods that are not Ready

	Checks []Check `yaml:"checks"`
	Offers []Offer `yaml:"offers"`
	Tools  []Tool  `yaml:"tools"`
	Source string  `yaml:"source"` // where upstream says so
}

// Moment is when a server that starts lets a probe succeed; "" is not known.
type Moment string

const (
	Early Moment = "early" // before it has recovered its data
	Late  Moment = "late"  // only then
)

// Dependency is what a check takes beside the member that it asks.
type Dependency string

const (
	Leader   Dependency = "leader"   // so the first pod does not pass it alone
	Majority Dependency = "majority" // but the first member may found a cluster alone
	Creation Dependency = "creation" // of the cluster by someone, which takes the others
	Primary  Dependency = "primary"
	Role     Dependency = "role" // one that only some members have, if the probe looks at the answer
	Everyone Dependency = "everyone"
)

// Check is something that probes are known to ask. Its texts may have expressions.
type Check struct {
	Runs   []string  `yaml:"runs"`   // command lines, such as "redis-cli ping"; or
	Path   string    `yaml:"path"`   // a regular expression of the path and query of an httpGet or a URL
	With   string    `yaml:"with"`   // one that the path, or the command, has to match as well
	Unless string    `yaml:"unless"` // one that it must not match
	At     int32     `yaml:"at"`     // the only port of an httpGet at which this is so
	When   Condition `yaml:"when"`   // the condition under which it counts

	Refused *settings.Reply `yaml:"refused"` // how the command ends while the answer is no; by default with the status 1

	Succeeds Moment     `yaml:"succeeds"` // early, before the server has recovered its data, or late
	Pings    bool       `yaml:"pings"`    // it asks only for an answer of its own member
	Needs    Dependency `yaml:"needs"`    // what it takes beside its member: leader, majority, creation, primary, role or everyone
	Data     string     `yaml:"data"`     // what it asks for that only its users create
	Passing  bool       `yaml:"passing"`  // it needs that only until it has first succeeded
	Copies   bool       `yaml:"copies"`   // it waits until all copies are complete

	Fails  string    `yaml:"fails"`  // the state in which it fails although no restart helps
	Must   Condition `yaml:"must"`   // that state is sure to come
	Rare   bool      `yaml:"rare"`   // people bring it about
	Shared bool      `yaml:"shared"` // all members are in it at once
	Role   bool      `yaml:"role"`   // it is the role of some members

	Never     bool   `yaml:"never"`     // it cannot succeed
	Runtime   bool   `yaml:"runtime"`   // unless the runtime is CRI-O
	Forgiving bool   `yaml:"forgiving"` // it succeeds with a wrong login
	Login     bool   `yaml:"login"`     // it fails without its password
	Says      string `yaml:"says"`      // what is wrong with the probe, as a predicate
	Why       string `yaml:"why"`       // what comes of it, as a sentence

	Instead string   `yaml:"instead"` // a path that asks less
	Without []string `yaml:"without"` // parts of a script's name without which it asks less
	Append  string   `yaml:"append"`  // arguments that mend it
	Moved   int32    `yaml:"moved"`   // the port that mends it
	Source  string   `yaml:"source"`  // where upstream says so
}

// Purpose is what an offered probe tells.
type Purpose string

const (
	Lives   Purpose = "liveness"   // the process answers, though it is busy or the others are down
	Serves  Purpose = "readiness"  // it serves clients, whatever the others do
	Belongs Purpose = "membership" // it has joined the others
)

// Offer is a probe that advice may contain. The first for a purpose whose condition holds counts.
type Offer struct {
	For      Purpose   `yaml:"for"`      // by default liveness and readiness
	When     Condition `yaml:"when"`     // the condition under which it counts
	Command  string    `yaml:"command"`  // words with spaces between them; or
	Script   string    `yaml:"script"`   // one for sh; or
	Path     string    `yaml:"path"`     // of an httpGet
	Port     string    `yaml:"port"`     // of that; by default the one of its clients
	HTTPS    Condition `yaml:"https"`    // without it the offer is not for a server with the setting tls
	AnyLogin bool      `yaml:"anyLogin"` // no unknown setting makes it fail while the server is well
	Heed     string    `yaml:"heed"`     // what to see to before it is used
	Source   string    `yaml:"source"`   // where upstream says so
}

// Tool is a program of a software's images that probes run.
type Tool struct {
	Names  []string  `yaml:"names"`  // patterns
	When   Condition `yaml:"when"`   // with it, the names mean this program only in the profile's own servers
	Slow   bool      `yaml:"slow"`   // it starts a virtual machine, which takes a second of CPU and 100 MB
	Starts string    `yaml:"starts"` // it is a script of the image that starts this one
	Was    string    `yaml:"was"`    // its name before
	Since  string    `yaml:"since"`  // this version
	Gone   Condition `yaml:"gone"`   // the image is known to lack the old name
	Source string    `yaml:"source"` // where upstream says so
}

// Scripts are the commands of a software that matter in hooks, start scripts and Jobs.
type Scripts struct {
	Joins       []string `yaml:"joins"`       // a pod joins those that it finds, and otherwise begins a cluster
	Clones      []string `yaml:"clones"`      // it takes data from another member or a backup
	Initialises []string `yaml:"initialises"` // new members are made one cluster over the network
	Awaits      []string `yaml:"awaits"`      // they wait until the server has started
	Polls       []string `yaml:"polls"`       // they succeed only then
	Hooks       []Hook   `yaml:"hooks"`
	Source      string   `yaml:"source"` // where upstream says so
}

// Hook is a command of preStop hooks.
type Hook struct {
	Runs     []string          `yaml:"runs"`     // command lines, such as "etcdctl snapshot save"
	Unless   []string          `yaml:"unless"`   // lines that do more than that
	Needless Condition         `yaml:"needless"` // it does no more than the image's stop signal
	Refuses  string            `yaml:"refuses"`  // why it may fail even if it is written well, as a clause
	Leaves   string            `yaml:"leaves"`   // it takes the member out of its cluster, and this comes of it
	Modelled bool              `yaml:"modelled"` // the model of the software runs it
	Returns  bool              `yaml:"returns"`  // the member joins again by itself while most of the others run
	Fine     string            `yaml:"fine"`     // when that is meant so, as a sentence
	Env      map[string]string `yaml:"env"`      // what the container needs once the hook is gone
	Source   string            `yaml:"source"`   // where upstream says so
}

// Needs is what a server takes of memory, disk and time.
type Needs struct {
	Memory  []Amount   `yaml:"memory"` // what its settings let it take; the largest counts
	Java    []string   `yaml:"java"`   // the variables from which its start script takes options for Java
	Disk    []Amount   `yaml:"disk"`   // for itself, beside the data; the largest counts
	Start   []Span     `yaml:"start"`  // how long it may take to start; the first counts
	Stop    []Span     `yaml:"stop"`   // how long it may take to stop; the first counts
	Servers []Upstream `yaml:"servers"`
}

// Amount is a number of bytes that a server may take.
type Amount struct {
	When   Condition `yaml:"when"`   // the condition under which it counts
	Bytes  string    `yaml:"bytes"`  // an expression; 0 is none
	By     string    `yaml:"by"`     // the setting, as people write it
	Heap   bool      `yaml:"heap"`   // it is that of Java, which needs as much again
	Usual  bool      `yaml:"usual"`  // it counts only if nothing else says how much
	For    string    `yaml:"for"`    // what takes the room; "" if that has to stay free
	Why    string    `yaml:"why"`    // what comes of too little, as a sentence
	Source string    `yaml:"source"` // where upstream says so
}

// Span is how long a server has to be given to start or to stop.
type Span struct {
	When    Condition `yaml:"when"`    // the condition under which it counts
	Seconds int64     `yaml:"seconds"` // 0: it takes no time
	Least   int64     `yaml:"least"`   // with less it is worth a word; by default the seconds
	Uploads bool      `yaml:"uploads"` // it counts only if the server has to upload its data first
	To      string    `yaml:"to"`      // what it does meanwhile
	Why     string    `yaml:"why"`     // what comes of it, as a sentence
	Source  string    `yaml:"source"`  // where upstream says so
}

// Upstream is another server without which this one serves nobody.
type Upstream struct {
	Name string `yaml:"name"` // of its software
	At   string `yaml:"at"`   // its addresses, with expressions
}

// Backup is a command that copies a database.
type Backup struct {
	Runs   []string `yaml:"runs"`   // command lines, such as "etcdctl snapshot save"
	Part   string   `yaml:"part"`   // what it copies if that is not all data
	With   string   `yaml:"with"`   // that is so only if the command matches this regular expression
	Unless string   `yaml:"unless"` // and not this one
	HostIn string   `yaml:"hostIn"` // the variable that names the server if no flag does
	Stores bool     `yaml:"stores"` // it has a place for copies, which may be anywhere
	Itself bool     `yaml:"itself"` // it only tells the database to back itself up
	Source string   `yaml:"source"` // where upstream says so
}

// Holds reports whether a condition does in the likeliest way of the first pod. The empty one does not.
func (s *Server) Holds(c Condition) bool {
	return c != "" && s.in(&s.Pods[0], s.Config()).value(string(c)) == true
}

func (s *Server) when(c Condition) bool { return c == "" || s.Holds(c) }

// first returns the first item whose condition holds, or nil.
func first[T any](s *Server, items []T, when func(*T) Condition) *T {
	for i := range items {
		if s.when(when(&items[i])) {
			return &items[i]
		}
	}
	return nil
}

// Span returns the first that holds, or nil.
func (s *Server) Span(all []Span) *Span {
	return first(s, all, func(x *Span) Condition { return x.When })
}

// Most returns the largest of some amounts. One that rests on an unknown fact does not count.
func (s *Server) Most(amounts []Amount) (most Amount, bytes int64) {
	for _, a := range amounts {
		e := s.in(&s.Pods[0], s.Config())
		if a.When != "" && e.value(string(a.When)) != true {
			continue
		}
		if n, _ := e.value(a.Bytes).(int64); n > bytes && unknownOf(e.used) == nil {
			most, bytes = a, n
		}
	}
	return most, bytes
}

// Gather returns a list of each profile, as one.
func Gather[T any](c *Catalogue, list func(*Profile) []T) (all []T) {
	for _, p := range c.All() {
		all = append(all, list(p)...)
	}
	return all
}

// operation checks the expressions of those sections.
func (k *checker) operation() {
	conditions := func(where string, all ...Condition) {
		for _, c := range all {
			k.expression(where, string(c))
		}
	}
	texts := func(where string, all ...string) {
		for _, text := range all {
			fill(text, func(expression string) string { k.expression(where, expression); return "" })
		}
	}
	patterns := func(where string, all ...string) {
		for _, text := range all {
			k.need(pattern(text) != nil, "%s: %q is no regular expression", where, text)
		}
	}
	p, needs := &k.p.Probes, &k.p.Needs
	conditions("probes", p.Quick, p.Small, p.OpensLate, p.LooksUpAll)
	for _, c := range p.Checks {
		const where = "probes.checks"
		k.need(c.Runs != nil || c.Path != "", "%s: each needs runs or path", where)
		k.need(slices.Contains([]Moment{"", Early, Late}, c.Succeeds), "%s: succeeds is early or late, not %q", where, c.Succeeds)
		k.need(slices.Contains([]Dependency{"", Leader, Majority, Creation, Primary, Role, Everyone}, c.Needs),
			"%s: needs is leader, majority, creation, primary, role or everyone, not %q", where, c.Needs)
		conditions(where, c.When, c.Must)
		texts(where, append([]string{c.Why, c.Instead, c.Append}, c.Runs...)...)
		patterns(where, c.Path, c.With, c.Unless)
	}
	for _, o := range p.Offers {
		const where = "probes.offers"
		k.need(o.Command+o.Script+o.Path != "", "%s: each needs command, script or path", where)
		k.need(slices.Contains([]Purpose{"", Lives, Serves, Belongs}, o.For), "%s: for is liveness, readiness or membership, not %q", where, o.For)
		conditions(where, o.When, o.HTTPS)
		texts(where, o.Command, o.Script, o.Port)
	}
	for _, t := range p.Tools {
		k.need(t.Names != nil, "probes.tools: each needs names")
		conditions("probes.tools", t.When, t.Gone)
	}
	for _, h := range k.p.Scripts.Hooks {
		k.need(len(h.Runs) > 0, "scripts.hooks: each needs runs")
		conditions("scripts.hooks", h.Needless)
	}
	for _, a := range slices.Concat(needs.Memory, needs.Disk) {
		k.need(a.Bytes != "" && a.By != "", "needs: each amount of memory or disk needs bytes and by")
		conditions("needs", a.When, Condition(a.Bytes))
	}
	for _, s := range slices.Concat(needs.Start, needs.Stop) {
		conditions("needs", s.When)
	}
	for _, u := range needs.Servers {
		texts("needs.servers", u.At)
	}
	for _, b := range k.p.Backups {
		patterns("backups", b.With, b.Unless)
	}
}
