package lang

import (
	"fmt"
	"time"
)

// Action is what a step does: one of the types below, each the value of a step's key. It prints in the scenario language.
//
// The tags of their fields define the language: key is the field's name, is the type of a text (see Field.Type), one lists the words that are
// allowed, default is the default value, and doc the description. A field without default is required; default:"-" makes it optional without
// a default.
type Action interface{ fmt.Stringer }

type (
	// Kill kills a container's process: SIGKILL without warning.
	Kill struct {
		Target    Target `key:"target" is:"pods" doc:"the pods"`
		Container string `key:"container" is:"container" default:"-" doc:"the container; by default the one that serves the pod's address"`
	}
	// OOMKill makes the kernel kill a container's process for lack of memory.
	OOMKill struct {
		Target    Target `key:"target" is:"pods" doc:"the pods"`
		Container string `key:"container" is:"container" default:"-" doc:"as in kill"`
	}
	// CrashLoop ends a container's process, and ends it again each time it starts.
	CrashLoop struct {
		Target    Target `key:"target" is:"pods" doc:"the pods, by name; the fault also affects their replacements"`
		Container string `key:"container" is:"container" default:"-" doc:"as in kill"`
	}
	// Hang stops a container's process without ending it.
	Hang struct {
		Target    Target `key:"target" is:"pods" doc:"the pods"`
		Container string `key:"container" is:"container" default:"-" doc:"as in kill"`
	}
	// SlowStart makes processes take longer to start serving.
	SlowStart struct {
		Target    Target        `key:"target" is:"pods" doc:"the pods, by name; the fault also affects their replacements"`
		Container string        `key:"container" is:"container" default:"-" doc:"the container; by default all"`
		By        time.Duration `key:"by" doc:"how much longer"`
	}
	// FailProbe makes the probes of a container fail, whatever its process does.
	FailProbe struct {
		Target    Target `key:"target" is:"pods" doc:"the pods, by name; the fault also affects their replacements"`
		Container string `key:"container" is:"container" default:"-" doc:"as in kill"`
		Probe     string `key:"probe" one:"readiness liveness startup" default:"-" doc:"the probe; by default all"`
		Own       bool   `key:"own" default:"false" doc:"whether the story tells it as the process's own answer, not as a fault"`
	}
	// SlowProbe delays a container's answers to its probes.
	SlowProbe struct {
		Target    Target        `key:"target" is:"pods" doc:"the pods, by name; the fault also affects their replacements"`
		Container string        `key:"container" is:"container" default:"-" doc:"as in kill"`
		Probe     string        `key:"probe" one:"readiness liveness startup" default:"-" doc:"the probe; by default all"`
		By        time.Duration `key:"by" doc:"how much later each answer comes"`
	}
	// FailPull makes nodes fail to pull images that they do not have.
	FailPull struct {
		Image  string `key:"image" doc:"the image; * stands for any characters"`
		Target Target `key:"target" is:"machines" default:"-" doc:"the nodes; by default all"`
	}
	// Evict asks the API server to evict pods, which budgets can refuse.
	Evict struct {
		Target Target `key:"target" is:"pods" doc:"the pods"`
	}
	// NodePressureEvict makes the kubelet evict pods because their node runs out of a resource. It ignores disruption budgets.
	NodePressureEvict struct {
		Target   Target `key:"target" is:"pods" doc:"the pods"`
		Resource string `key:"resource" one:"memory ephemeral-storage" default:"memory" doc:"what the node runs out of"`
	}
	// Crash cuts the power of machines. When the step ends, the power returns and they boot.
	Crash struct {
		Target Target `key:"target" is:"machines" doc:"the machines"`
	}
	// Reboot shuts machines down and boots them when the step ends.
	Reboot struct {
		Target Target `key:"target" is:"machines" doc:"the machines"`
	}
	// RestartKubelet restarts the kubelets of machines. Their containers keep running.
	RestartKubelet struct {
		Target Target `key:"target" is:"machines" doc:"the machines"`
	}
	// Partition cuts the links between two sides.
	Partition struct {
		From   Target `key:"from" is:"places" doc:"one side"`
		To     Target `key:"to" is:"places" default:"everything else" doc:"the other"`
		OneWay bool   `key:"oneWay" default:"false" doc:"whether only messages from from to to are lost"`
		Except Target `key:"except" is:"places" default:"-" doc:"places on neither side that can still reach both: a bridge"`
	}
	// Hold holds back the messages between two sides until the step ends.
	Hold struct {
		From Target `key:"from" is:"places" doc:"one side"`
		To   Target `key:"to" is:"places" default:"everything else" doc:"the other"`
	}
	// Degrade makes the links between two sides worse.
	Degrade struct {
		From      Target        `key:"from" is:"places" doc:"one side"`
		To        Target        `key:"to" is:"places" default:"everything else" doc:"the other"`
		Latency   time.Duration `key:"latency" default:"0s" doc:"the delay added to each message"`
		Jitter    time.Duration `key:"jitter" default:"0s" doc:"the most that is added to the latency at random, uniformly distributed"`
		Loss      float64       `key:"loss" default:"0" doc:"the probability that a message is lost"`
		Duplicate float64       `key:"duplicate" default:"0" doc:"the probability that it arrives twice"`
		Reorder   float64       `key:"reorder" default:"0" doc:"the probability that it may overtake those before it"`
		Bandwidth int64         `key:"bandwidth" is:"bytes" default:"0" doc:"bytes per second in each direction; 0 means no limit"`
	}
	// FailDNS makes CoreDNS answer queries with an error, or not at all.
	FailDNS struct {
		Answer string `key:"answer" one:"error nxdomain timeout" doc:"SERVFAIL, NXDOMAIN, or no answer at all"`
		Names  string `key:"names" default:"*" doc:"which names; * stands for any characters"`
		From   Target `key:"from" is:"places" default:"-" doc:"whose queries fail; by default all"`
	}
	// Disk makes the volumes of pods fail.
	Disk struct {
		Target Target        `key:"target" is:"pods" doc:"the pods whose volumes are affected"`
		Fault  string        `key:"fault" one:"full readOnly slow lyingFsync corrupt lost" doc:"what is wrong with them"`
		By     time.Duration `key:"by" default:"0s" doc:"for slow: how much longer each disk operation takes. When the fault is healed, waiting operations finish at once"`
	}
	// Storage makes operations of the storage system behind the CSI driver fail.
	Storage struct {
		Operation string `key:"operation" one:"attach detach mount provision snapshot" doc:"the operation that fails"`
		How       string `key:"how" one:"fails hangs" default:"fails" doc:"with an error, or without an answer"`
		Target    Target `key:"target" is:"machines" default:"-" doc:"the nodes, for attach, detach and mount; by default all"`
	}
	// LoseStorage loses everything that a CSI driver stores.
	LoseStorage struct {
		Driver string `key:"driver" doc:"the driver of the volumes, as in their StorageClass"`
	}
	// Stop stops a component of the control plane, and starts it again when the step ends.
	Stop struct {
		Component string `key:"component" is:"component" doc:"the component"`
	}
	// Slow delays everything that a component of the control plane does.
	Slow struct {
		Component string        `key:"component" is:"component" doc:"the component"`
		By        time.Duration `key:"by" doc:"how much longer"`
	}
	// Stale stops updates to the caches of a component of the control plane.
	Stale struct {
		Component string `key:"component" is:"component" doc:"the component"`
	}
	// TransferLeadership makes the primary of a set hand over to another of its pods.
	TransferLeadership struct {
		Target Target `key:"target" is:"pods" doc:"the new primary"`
	}
	// Timers makes the followers of a set's raft group become candidates together, or one after another, when they lose their leader.
	Timers struct {
		Set string `key:"set" is:"set" doc:"the StatefulSet; its pods must run raft"`
		How string `key:"how" one:"together apart" doc:"all at the same instant, or one after another"`
	}
	// Heal ends the fault of a named step, or all faults: partitions end, and held messages are released.
	Heal struct {
		Step string `key:"step" is:"step" doc:"the name of the step, or all"`
	}
	// People waits for people: nothing happens in the cluster meanwhile.
	People struct {
		Need    time.Duration `key:"need" doc:"how long they need"`
		Assumed bool          `key:"assumed" default:"false" doc:"whether that is an assumption, because the runbook does not say how long"`
	}
)

// String returns "kill: mysql-0", or "kill: {target: mysql-0, container: mysql}".
func (a Kill) String() string { return printed(a) }

// String returns "oomKill: mysql-0".
func (a OOMKill) String() string { return printed(a) }

// String returns "crashLoop: mysql-0".
func (a CrashLoop) String() string { return printed(a) }

// String returns "hang: mysql-0".
func (a Hang) String() string { return printed(a) }

// String returns "slowStart: {target: mysql-0, by: 30s}".
func (a SlowStart) String() string { return printed(a) }

// String returns "failProbe: {target: mysql-0, probe: readiness}".
func (a FailProbe) String() string { return printed(a) }

// String returns "slowProbe: {target: mysql-0, by: 5s}".
func (a SlowProbe) String() string { return printed(a) }

// String returns "failPull: mysql:8.4".
func (a FailPull) String() string { return printed(a) }

// String returns "evict: mysql-0".
func (a Evict) String() string { return printed(a) }

// String returns "nodePressureEvict: mysql-0".
func (a NodePressureEvict) String() string { return printed(a) }

// String returns "crash: node node-a".
func (a Crash) String() string { return printed(a) }

// String returns "reboot: node node-a".
func (a Reboot) String() string { return printed(a) }

// String returns "restartKubelet: node node-a".
func (a RestartKubelet) String() string { return printed(a) }

// String returns "partition: {from: node node-a}".
func (a Partition) String() string { return printed(a) }

// String returns "hold: {from: mysql-0, to: mysql-1}".
func (a Hold) String() string { return printed(a) }

// String returns "degrade: {from: mysql-0, latency: 50ms, loss: 0.1}".
func (a Degrade) String() string { return printed(a) }

// String returns "dns: {answer: nxdomain, names: mysql-0.*}".
func (a FailDNS) String() string { return printed(a) }

// String returns "disk: {target: mysql-0, fault: full}".
func (a Disk) String() string { return printed(a) }

// String returns "storage: {operation: attach, how: hangs}".
func (a Storage) String() string { return printed(a) }

func (a LoseStorage) String() string { return printed(a) }

// String returns "stop: kube-scheduler".
func (a Stop) String() string { return printed(a) }

// String returns "slow: {component: kube-scheduler, by: 2s}".
func (a Slow) String() string { return printed(a) }

// String returns "stale: kube-controller-manager".
func (a Stale) String() string { return printed(a) }

// String returns "transferLeadership: mysql-0".
func (a TransferLeadership) String() string { return printed(a) }

// String returns "timers: {set: mysql, how: together}".
func (a Timers) String() string { return printed(a) }

// String returns "heal: all", or "heal: cut" for a step of that name.
func (a Heal) String() string { return printed(a) }

// String returns "people: 15m0s".
func (a People) String() string { return printed(a) }

// DefaultReboot is how long a reboot takes if the scenario does not say.
const DefaultReboot = time.Minute
