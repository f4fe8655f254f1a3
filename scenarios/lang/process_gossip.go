package lang

import "time"

// Gossip has the settings of the kind gossip. Zero means what the manifest says, or else Alertmanager's default.
type Gossip struct{ Snapshots, PeerTimeout time.Duration }

var gossipKind = ProcessKind{
	Name: "gossip", Stores: true, Presets: []Preset{{Name: "alertmanager", Software: "Alertmanager"}},
	Source: "prometheus/alertmanager: docs/high_availability.md",
	Options: own(
		optional("maintenanceInterval", "how often a member writes its silences and what was sent to its disk; 15m by default.", positiveTime,
			func(g *Gossip) *time.Duration { return &g.Snapshots }),
		optional("peerTimeout", "how long a member waits for each one before it to send a notification; 15s by default.", positiveTime,
			func(g *Gossip) *time.Duration { return &g.PeerTimeout }),
	),
}
