package battery

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/words"
	"statefulsim/sim/battery/rules"
	"statefulsim/sim/battery/software"
)

// processes finds out what runs in the sets: what was said, or else what their Services suggest. It returns lines of a scenario.
func (b *baseScenario) processes(said []string) (lines []string, err error) {
	bySet := map[string]string{}
	for _, text := range said {
		name, runs, _ := strings.Cut(text, "=")
		if err := b.known(text, name, runs); err != nil {
			return nil, err
		}
		bySet[name] = runs
	}
	var unknown, empty []string
	for i := range b.Sets {
		s, assumed := &b.Sets[i], len(b.assumed)
		switch runs, is := bySet[s.Name]; {
		case is:
			s.Runs, s.Said = runs, true
		case b.leading(s):
			s.Runs = b.guess(s)
		case b.WantsPrimary(s) != "" && b.LabelsOnce(s):
			s.Runs = software.Unrelieved.Runs
			b.assume("%s runs a database with asynchronous replicas, because the Service %s asks for %s; its pods get that label when they start, and none takes over from another (--runs %s=… says otherwise)",
				s.Name, b.WantsPrimary(s), b.PrimaryLabel(s), s.Name)
		case b.WantsPrimary(s) != "":
			s.Runs = software.Guessed
			b.assume("%s runs a database with asynchronous replicas, because the Service %s asks for %s; how soon another takes over is that of the simulated operator (if it is another: --runs %s=raft)",
				s.Name, b.WantsPrimary(s), b.PrimaryLabel(s), s.Name)
		case rules.ProgramOf(rules.MainContainer(s)) != nil:
			s.Runs = b.guess(s)
		default:
			unknown = append(unknown, s.Name)
		}
		if s.Replicas == 0 { // what would run there is no matter
			b.assumed, empty = b.assumed[:assumed], append(empty, s.Name)
			unknown = slices.DeleteFunc(unknown, func(name string) bool { return name == s.Name })
		}
		if runs := s.InServer() + b.readiness(s) + b.earliness(s); runs != scenarios.Plain {
			lines = append(lines, fmt.Sprintf("%q: %s", s.Name, process(runs)))
		}
	}
	b.assumeEnsembles()
	if empty != nil {
		b.assume("%s %s no pods (replicas: 0): nothing here is about %s", words.And(empty), words.Plural(len(empty), "has", "have"), words.Plural(len(empty), "it", "them"))
	}
	if unknown != nil {
		b.assume("what runs in %s is not recognised, and is simulated as servers that know nothing of each other; what they keep is not looked at (--runs %s=raft, =replicated or =plain says what they are)",
			strings.Join(unknown, ", "), unknown[0])
	}
	return lines, nil
}

// earliness is a setting of processes whose port is open while they start.
func (b *baseScenario) earliness(s *rules.Set) string {
	if !b.OpensEarly(s) || strings.Contains(s.Runs, ",opensEarly=") {
		return ""
	}
	return ",opensEarly=true"
}

// listens lets the processes of a set take connections at some ports alone, so that a probe of another one fails.
func (b *baseScenario) listens(s *rules.Set, ports []int32) {
	key, setting := strconv.Quote(s.Name)+": ", fmt.Sprintf("listens: [%s]}", strings.Trim(strings.ReplaceAll(fmt.Sprint(ports), " ", ", "), "[]"))
	b.runs = slices.Clone(b.runs)
	for i, line := range b.runs {
		if strings.HasPrefix(line, key) {
			b.runs[i] = strings.TrimSuffix(line, "}") + ", " + setting
			return
		}
	}
	b.runs = append(b.runs, key+"{"+setting)
}

// readiness is a setting of raft peers whose readiness probe is taken to ask for no leader: that of many programs does not, and none can
// where the peers find each other only when they are Ready, or else the set could never start.
func (b *baseScenario) readiness(s *rules.Set) string {
	c := rules.MainContainer(s)
	if rules.ProcessOf(s.Runs).Kind != scenarios.Raft || strings.Contains(s.Runs, ",ready=") || c == nil || c.ReadinessProbe != nil && c.ReadinessProbe.TCPSocket != nil {
		return ""
	}
	if b.AsksAll(s) {
		return ",ready=" + scenarios.ReadyLeader
	}
	const process = ",ready=" + scenarios.ReadyProcess
	if rules.AsksItself(c) {
		return process
	}
	if service := scenarios.PeerService(s.StatefulSet, b.Objects); service != nil && !service.Spec.PublishNotReadyAddresses {
		if s.Replicas == 1 {
			return process
		}
		b.assume("the readinessProbe of %s asks for no leader: the Service %s names only pods that are Ready, and the members would not find each other otherwise",
			s.Name, service.Name)
		return process
	}
	return ""
}

// known finds what is wrong with a text of --runs.
func (b *baseScenario) known(text, name, runs string) error {
	names := make([]string, len(b.Sets))
	for i := range b.Sets {
		names[i] = b.Sets[i].Name
		if names[i] == name {
			kinds := lang.ProcessNames()
			if slices.Contains(kinds, rules.KindOf(runs)) {
				return nil
			}
			return fmt.Errorf("--runs %s: no process is called %q: %s", text, rules.KindOf(runs), words.DidYouMean(rules.KindOf(runs), kinds))
		}
	}
	return fmt.Errorf("--runs %s: there is no StatefulSet %q: %s", text, name, words.DidYouMean(name, names))
}

// process writes "replicated,replication=async" as a scenario does.
func process(runs string) string {
	kind, settings, _ := strings.Cut(runs, ",")
	written := "{process: " + kind
	for setting := range strings.SplitSeq(settings, ",") {
		if key, value, found := strings.Cut(setting, "="); found {
			written += ", " + key + ": " + value
		} else if setting != "" {
			written += ", " + setting
		}
	}
	return written + "}"
}

// leading tells whether the set is recognised to run something whose members follow one of them.
func (b *baseScenario) leading(s *rules.Set) bool {
	p, kind := b.Recognised(s)
	return p != nil && rules.KindOf(kind.Runs) != scenarios.Plain
}

// untimed are settings of raft peers that stand for members of which nobody knows how soon they miss each other. No card shows how long that takes, and half
// of the work of a run is the heartbeats of idle leaders.
const untimed = ",heartbeatTimeout=5s,electionTimeout=5s"

// guess takes the nearest process for what the set is recognised to run, and says so; "" is something unknown.
func (b *baseScenario) guess(s *rules.Set) string {
	p, kind := b.Recognised(s)
	if p == nil {
		return ""
	}
	called := p.Called(rules.MainContainer(s).Image)
	switch {
	case s.Replicas == 1 && kind.BeginsAnew(): // whose scripts may only make backups
		b.assume("%s runs %s: it is simulated as a database of one member (--runs %s=… says otherwise)", s.Name, called, s.Name)
		return software.Unrelieved.Runs
	}
	runs, but := kind.Runs, ""
	if kind.But != "" {
		but = "; " + kind.But
	}
	if once := b.Once(s); once != "" && b.Scripted(s) {
		but += "; that the scripts of its image make them one cluster is assumed"
	} else if once != "" {
		but += "; that someone makes them one cluster after the first start is assumed (" + once + ")"
	}
	if host, is := b.AsksNobody(s); is && kind != software.Standbys { // the primary is in another set
		but += "; its pods ask " + cmp.Or(host, "a Redis Sentinel") + " for the primary, which is not in these files: nobody is taken to make another pod the primary"
	}
	if b.Unfounded(s) {
		but += "; that they have elected a master before is assumed: a new cluster does only with cluster.initial_master_nodes"
	}
	if first := b.Founders(s); first > 0 && rules.KindOf(runs) == scenarios.Raft {
		runs += fmt.Sprintf(",bootstrapExpect=%d", first)
	}
	if timers := b.Timers(s); timers != nil {
		but += "; a member that falls silent is missed after " + timers.Says
		if timers.Settings != "" {
			runs, s.Timed = runs+","+timers.Settings, true
		} else {
			but += ", which is not simulated"
		}
	}
	if rules.KindOf(runs) == scenarios.Raft && !s.Timed {
		runs += untimed
	}
	if s.Replicas == 1 && kind != software.Standbys { // how members stand to each other is no matter
		once := b.Initiated(s)
		if once != "" {
			once = "; that someone has initialised it is assumed (" + once + ")"
		}
		stands := "a database of one member"
		if b.Follows(s) {
			stands = "a standby, which copies the primary of another set and takes no writes"
		} else if rules.KindOf(runs) == scenarios.Plain {
			stands = "a server that stands alone"
		}
		b.assume("%s runs %s: it is simulated as %s (--runs %s=… says otherwise)%s", s.Name, called, stands, s.Name, once)
		return runs
	}
	if kind == software.Alone && b.ToldElsewhere(s) {
		b.assume("%s runs %s: whether its members replicate is told by what is not in these files, and they are simulated as if each kept its data for itself (--runs %s=… says otherwise)", s.Name, called, s.Name)
		return runs
	}
	b.assume("%s runs %s, whose members %s: it is simulated as %s (--runs %s=… says otherwise)%s", s.Name, cmp.Or(kind.Name, called), kind.What, rules.KindOf(runs), s.Name, but)
	return runs
}
