package lang

// replicatedPresets are the presets of Replicated. Each names the settings that matter for it, even where they are the defaults.
var replicatedPresets = []Preset{
	// The operator replaces a primary as soon as its pod is not Ready, and moves it off a cordoned node. A primary without the API server
	// goes on: its Lease does not fence it (cloudnative-pg/cloudnative-pg: docs/src/failover.md, kubernetes_upgrade.md, replication.md).
	{Name: "cloudnative-pg", Software: "CloudNativePG", Set: func(p *Process) {
		r := &p.Replication
		r.Mode, r.Detects, r.FailoverDelay, r.Switchover, r.Fencing, r.Rejoin = Async, DetectsPod, 0, SwitchoverCordon, FencingNone, Rewind
	}},
	// The source waits for one replica, and after rpl_semi_sync_source_timeout for none. MySQL cannot take transactions back, so a source that
	// was replaced must be discarded (MySQL reference manual: Semisynchronous Replication). The server does no failover. It is assumed that a
	// tool does, which knows nothing of cordons.
	{Name: "mysql-semisync", Software: "MySQL", Set: func(p *Process) {
		r := &p.Replication
		r.Mode, r.Switchover, r.Rejoin = SemiSync, SwitchoverNever, Refuse
	}},
}
