package serve

import "time"

const (
	controlPrefix = "/sim/"
	clusterPrefix = "/clusters/"
	jsonType      = "application/json"
)

// Status is the state of a world: the answer of /sim/status.
type Status struct {
	Scenario string          `json:"scenario"`
	Seed     uint64          `json:"seed"`
	Seconds  float64         `json:"seconds"` // of virtual time since the beginning
	Date     time.Time       `json:"date"`    // in the world
	Speed    string          `json:"speed"`   // "1x", "100x", "full" or "paused"
	Clusters []ClusterStatus `json:"clusters"`
	Faults   []Fault         `json:"faults"`  // those in force
	Watches  int             `json:"watches"` // open watches and other streams
}

// ClusterStatus is the state of one cluster.
type ClusterStatus struct {
	Name      string `json:"name"`      // "" in a world with only one
	APIServer string `json:"apiServer"` // "running", "stopped" or "no power"
	Pods      int    `json:"pods"`
	ReadyPods int    `json:"readyPods"`

	NotReady []string `json:"notReady,omitempty"` // the names of the other pods. Those that have succeeded count nowhere
}

// Fault is a fault in force.
type Fault struct {
	Step    string  `json:"step"` // the name by which to heal it
	Text    string  `json:"text"`
	Seconds float64 `json:"seconds"` // when it began
}

// Time says how time is to pass: the body of /sim/time. If both are set, the speed holds after the step.
type Time struct {
	Speed string `json:"speed,omitempty"` // "1x", "100x", "full", "paused", or "resume" for the speed before the pause
	Step  string `json:"step,omitempty"`  // lets so much time pass at once: "60s"
}

// Line is a command: the body of /sim/do.
type Line struct {
	// Text is a fault or a command as in the terminal ("kill mysql-0", "cut node-a for 30s", "heal all"), a question ("why", "describe mysql-0"),
	// or one of "status", "speed 100x", "pause", "resume", "step 60s" and "quit".
	Text    string `json:"line"`
	Cluster string `json:"cluster,omitempty"` // "" means the first, or the one that --context names in the text
}

// Reply is what became of a Line.
type Reply struct {
	Step    string   `json:"step,omitempty"` // the name of the step that it added to the scenario
	Seconds float64  `json:"seconds"`        // when it was carried out
	Lines   []string `json:"lines"`          // what to show to the user
}

// Moment is something that mattered in the story: one line of /sim/moments.
type Moment struct {
	Seconds float64 `json:"seconds"`
	Tone    string  `json:"tone"`            // "plain", "good", "warn" or "bad"
	Cause   bool    `json:"cause,omitempty"` // a fault or a command, rather than a consequence
	Text    string  `json:"text"`
}
