package story

import (
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
)

// healed says what works again when a fault ends, in the words of that kind of fault.
func healed(e *record.Event) string {
	over, _ := e.Data.(record.Healed)
	switch a := over.Fault.(type) {
	case lang.Partition, lang.Degrade:
		return "network restored"
	case lang.Hold:
		return "held messages released"
	case lang.FailDNS:
		return "DNS restored"
	case lang.Crash, lang.PowerOff:
		return "power restored"
	case lang.Reboot:
		return "reboot finished"
	case lang.Autoscale:
		return "autoscaler stopped"
	case lang.FailPull:
		return "image available again"
	case lang.Disk:
		return healedDisks[a.Fault]
	case lang.Storage:
		return "storage restored"
	case lang.ObjectStore:
		return "object store restored"
	case lang.Stop:
		return a.Component + " restarted"
	case lang.Slow:
		return a.Component + " at full speed again"
	case lang.Stale:
		return a.Component + " gets updates again"
	case lang.CrashLoop:
		return "cause of the crashes removed"
	case lang.Hang:
		return "process resumed"
	case lang.SlowStart:
		return "start-up time back to normal"
	case lang.FailProbe, lang.SlowProbe:
		return "probes back to normal"
	case lang.Timers:
		return "election timers random again"
	}
	return ""
}

// healedDisks says how each fault of a disk ends. Data that was damaged or lost does not come back.
var healedDisks = map[string]string{
	"full": "disk space freed", "readOnly": "disk writable again", "slow": "disk at full speed again", "lyingFsync": "fsync reliable again",
	"corrupt": "no further damage to the disk", "lost": "no further loss of data",
}
