package rules

import (
	"slices"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// startsOnce is how it ends for a set whose server starts with an empty disk, and not again once its container has restarted.
func (m *Manifests) startsOnce(s *Set, t software.Trouble) software.Outcome {
	if !slices.Contains([]software.Trouble{software.Killed, software.Stopped, software.AllKilled, software.AllDark, software.AllStopped}, t) {
		return software.Outcome{}
	}
	all := m.findings(s, DoesNotStart)
	at := slices.IndexFunc(all, func(f profile.Finding) bool { return f.Pitfall.After == "restart" })
	if at < 0 {
		return software.Outcome{}
	}
	is := software.Outcome{Ends: software.ByHand, Each: true, Says: "a restarted server exits immediately: " + all[at].Says}
	if s.Replicas == 1 {
		is.Ends, is.Each = software.Down, false
	}
	return is
}

// halts is how it ends for the only member of a set when its disk was full, if it does not go on by itself then. What others do meanwhile is known of their kind.
func (m *Manifests) halts(s *Set, t software.Trouble) software.Outcome {
	if t != software.Full || s.Replicas > 1 || len(m.Ensemble(s)) > 1 {
		return software.Outcome{}
	}
	c, says, restarted := MainContainer(s), settingOf(m, s, fact.HaltsWhenFull), settingOf(m, s, fact.RestartResumes)
	switch probe := c.LivenessProbe; {
	case says == "":
		return software.Outcome{}
	case restarted && probe != nil && probe.TCPSocket != nil && int64(numberOf(c, probe)) == settingOf(m, s, fact.Port):
		return software.Outcome{} // it closes that port, so the kubelet restarts it
	case restarted && probe != nil:
		return software.Outcome{Ends: software.NotSimulated, Says: says + ": sim does not simulate whether its livenessProbe notices"}
	case restarted:
		says += ": someone has to delete its pod once there is free space"
	}
	return software.Outcome{Ends: software.Down, Says: says}
}
