package lang

// Form describes a mapping of the language. The reader and the JSON schema are both derived from it.
type Form struct {
	What     string // what it is, for messages: "a step"
	Fields   []Entry
	required []string // the names of the required fields
}

// Entry is one key of a mapping.
type Entry struct {
	Name   string
	doc    string // in full sentences
	Schema *JSONSchema
}

// Names returns the keys that the mapping can have.
func (s *Form) Names() []string {
	names := make([]string, len(s.Fields))
	for i := range s.Fields {
		names[i] = s.Fields[i].Name
	}
	return names
}

// ScenarioForm has the top-level keys of a file.
var ScenarioForm = Form{"a scenario", []Entry{
	{"name", "Lower-case letters, digits and '-'. The default is the file name without its extension.", aName},
	{"title", "One line, for listings.", aText},
	{"teaches", "The topic by which listings group it.", oneOf(Topics...)},
	{"why", "What the scenario teaches; several lines.", aText},
	{"links", "Where people had the problem that it shows.", listOf(&JSONSchema{Type: "string", Pattern: "^https://"})},
	{"for", "How long it runs in virtual time.", aDuration},
	{"begins", "The date in the cluster when the run begins; 2000-01-01T00:00:00Z by default.", aText},
	{"planned", "The original length of a run that a user has changed or continued. The run may then end at any time, and its length affects no event.", aDuration},
	{"served", "Whether it is for sim serve, or a session of that. It may then name objects that no manifest has, and end before its steps.", aBoolean},
	{"endpoints", "Whether v1 Endpoints are filled, besides EndpointSlices. sim serve and simtest set it.", aBoolean},
	{"recovers", "How long after the last fault everything must be healthy again. Without it, that is not checked.", aDuration},
	{"kubernetes", "The version of Kubernetes, and its feature gates.", either(aVersion, refTo("kubernetes"))},
	{"vars", "Values that replace ${name} anywhere in the file.", mappingOf(anything)},
	{"matrix", "Variables with several values each: the file runs once for every combination.", mappingOf(listOf(anything))},
	{"variants", "Named changes to the file, each with its own run.", mappingOf(refTo("variant"))},
	{"from", "The file or folder with a real cluster, in whose state the run begins: a snapshot or a dump. Or the cluster itself: a list of its objects, or packed, as sim writes it.", either(aText, listOf(anything))},
	{"cluster", "The nodes.", refTo("cluster")},
	{"clusters", "Several clusters, by name. Each gets the top-level cluster, manifests and runs, and can add its own.", mappingOf(either(refTo("site"), &JSONSchema{Type: "null"}))},
	{"clusterLinks", "The links between clusters, where the defaults do not fit.", listOf(refTo("link"))},
	{"manifests", "What is applied when the run begins: paths, objects, or texts with one or more YAML documents.", listOf(aManifest)},
	{"files", "Manifest files that commands use but that are not next to the scenario, by their paths.", mappingOf(listOf(aManifest))},
	{"runs", "What runs in the pods of each StatefulSet, by its name: mysql, or shop/mysql for the one in that namespace.", mappingOf(either(aProcess, refTo("process")))},
	{"clients", "The clients that use the Services.", listOf(refTo("client"))},
	{"latencies", "How long things take, where the defaults do not fit.", refTo("latencies")},
	{"steps", "What happens during the run: commands and faults.", listOf(refTo("step"))},
	{"alerts", "Prometheus' alerting rules, by which the run is judged: paths, groups of rules, PrometheusRules, or texts with these.", aListOfRules},
	{"alertmanager", "Alertmanager's configuration: a path, the configuration itself, or a text with it.", aManifest},
	{"expect", "What should be true.", listOf(refTo("expectation"))},
	{"drill", "A disaster, the runbook for the recovery, and the goals that it has to meet.", refTo("drill")},
	{"breaks", "The invariants that the scenario is meant to break.", listOf(oneOf(Breakable...))},
	{"moments", "Sentences of your own for the story of the run, in addition to those that sim derives.", listOf(refTo("pause"))},
	{"lesson", "The lesson that the scenario teaches: a question, the captions of the run, and a task.", refTo("lesson")},
}, []string{"for"}}

// KubernetesForm has the keys of kubernetes, in its long form.
var KubernetesForm = Form{"the version of Kubernetes", []Entry{
	{"version", "The minor version.", aVersion},
	{"gates", "Feature gates by name: true or false.", mappingOf(aBoolean)},
}, nil}

// ClusterForm has the keys of cluster.
var ClusterForm = Form{"a cluster", []Entry{
	{"zones", "The zones, each with nodesPerZone nodes: node-a in zone-a.", listOf(aName)},
	{"nodesPerZone", "How many nodes each zone has; 1 by default.", whole(1, MaxClusterNodes)},
	{"node", "The size of every node.", refTo("machine")},
	{"nodes", "Individual nodes.", listOf(refTo("node"))},
	{"dns", "How long clients and peers cache answers from CoreDNS.", refTo("dnsCache")},
}, nil}

// DNSForm has the keys of a cluster's dns.
var DNSForm = Form{"the DNS of a cluster", entries(DNSOptions), nil}

// MachineForm has the keys that describe every node.
var MachineForm = Form{"a node", append(entries(NodeOptions), []Entry{
	{"labels", "Labels in addition to those that every node has.", mappingOf(aText)},
	{"taints", "Taints, as key=value:NoSchedule.", listOf(aText)},
}...), nil}

// NodeForm has the keys of a single node.
var NodeForm = Form{"a node", append([]Entry{
	{"name", "Its name.", aNodeName},
	{"zone", "Its zone; by default none.", aName},
}, MachineForm.Fields...), []string{"name"}}

// ClientForm has the keys of a client.
var ClientForm = Form{"a client", append([]Entry{
	{"name", "The name by which targets and conditions refer to it.", aName},
	{"writes", "The Service to which it writes: mysql, or shop/mysql.", aText},
	{"reads", "The Service from which it reads: mysql, or shop/mysql.", aText},
}, entries(ClientOptions)...), []string{"name"}}

// ExpectationForm has the keys of an expectation.
var ExpectationForm = Form{"an expectation", []Entry{
	{"name", "Its name in reports, which can have translations.", aTranslation},
	{"in", "With clusters: the one that its conditions read; by default the first.", aName},
	{"finally", "A condition that holds when the run ends.", aCondition},
	{"at", "With that: the time at which the condition must hold.", aDuration},
	{"that", "With at: a condition that holds at that time.", aCondition},
	{"always", "A condition that holds after every step of the run.", aCondition},
	{"never", "A condition that does not hold after any step of the run.", aCondition},
	{"eventually", "A condition that holds at some time.", aCondition},
	{"inOrder", "Conditions that hold at some time, each no earlier than the one before it.", listOf(aCondition)},
	{"after", "The step or steps; it is checked from the start of the first of these.", either(aStepName, listOf(aStepName))},
	{"within", "With after: how long it is checked from then on.", aDuration},
	{"from", "For always and never: the time from which it is checked.", aDuration},
	{"until", "For always and never: the last time at which it is checked; by default the end of the run.", aDuration},
	{"by", "For eventually and inOrder: the last time at which it is checked; by default the end of the run.", aDuration},
}, nil}

// StepForm has the keys of a step.
var StepForm = Form{"a step", append([]Entry{
	{"name", "The name by which other steps, heal, expectations and the timeline refer to it.", aStepName},
	{"at", "The instant.", aDuration},
	{"when", "Instead of at: the condition that must hold first.", aCondition},
	{"follows", "Instead of at: the step or steps that must be over first.", either(aStepName, listOf(aStepName))},
	{"after", "With when and follows, and within a sequence: the delay after that.", aDuration},
	{"for", "How long the fault lasts, or the timeout of a command.", aDuration},
	{"every", "The step is repeated at this interval, measured from start to start.", aDuration},
	{"until", "With every: the time from which the step is not repeated.", aDuration},
	{"in", "With clusters: the one that the step and the steps in it are about; by default the first.", aName},
	{"optional", "Whether the run passes even if the step never begins or cannot be carried out.", aBoolean},
	{"fails", "With kubectl: the command must fail, with an error that contains this text.", aText},
	{"phase", "The phase of a recovery to which the step belongs. If it fails, the steps that follow it are not reached.", oneOf(Phases...)},
	{"sequence", "Steps, each of which begins when the one before it is over.", listOf(refTo("step"))},
	{"parallel", "Steps that begin together.", listOf(refTo("step"))},
	{"kubectl", "A kubectl command.", aText},
	{"request", "A write to the API server, as sim serve records it.", refTo("request")},
}, actionEntries()...), nil}

// actionEntries returns the keys of a step that say what it does.
func actionEntries() (entries []Entry) {
	for i := range actionKinds {
		k := &actionKinds[i]
		is := refTo(k.Key)
		if k.HasShortForm() {
			is = either(fieldSchema(k.Fields[0]), is)
		}
		entries = append(entries, Entry{k.Key, k.Models, is})
	}
	return entries
}

// form returns the keys of an action in its long form.
func (k *ActionKind) form() *Form {
	s := &Form{What: "the action " + k.Key}
	for _, f := range k.Fields {
		s.Fields = append(s.Fields, Entry{f.Key, sentence(f.Doc), fieldSchema(f)})
		if f.Required {
			s.required = append(s.required, f.Key)
		}
	}
	return s
}

// Topics are what a scenario can teach, in learning order.
var Topics = []string{"first steps", "ordering", "updates", "storage", "nodes", "network", "identity and DNS", "failover", "replication",
	"operators and budgets", "backups", "clusters", "alerts"}

// AppendedLists are the lists of a scenario that a variant extends instead of replacing.
var AppendedLists = []string{"clients", "steps", "expect", "breaks", "alerts"}
