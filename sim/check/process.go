package check

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// processes finds out what runs in the sets: what was said, or else what their Services suggest.
func (b *baseScenario) processes(o Options) ([]process, error) {
	defer b.Remember()()
	bySet := map[string]string{}
	for i := range b.Sets {
		if s, runs := &b.Sets[i], b.AnsweredRuns(&b.Sets[i]); runs != "" {
			if err := b.known(s.Name, runs); err != nil {
				return nil, fmt.Errorf("the answer runs=%s: %w", runs, err)
			}
			bySet[s.Name] = runs
		}
	}
	for _, text := range o.Runs {
		name, runs, _ := strings.Cut(text, "=")
		if (o.focus != nil || o.Partial) && !slices.ContainsFunc(b.Sets, func(s rules.Set) bool { return s.Name == name }) {
			continue // the other version has that set
		}
		if err := b.known(name, runs); err != nil {
			return nil, fmt.Errorf("--runs %s: %w", text, err)
		}
		bySet[name] = runs
	}
	for i := range b.Sets {
		s := &b.Sets[i]
		declared := bySet[s.Name] != "" && rules.ProcessOf(bySet[s.Name]).Stores() || b.Answered(s)[askLabelDelay] != ""
		if !declared {
			b.FindOperator(s)
		}
	}
	var unknown, empty []string
	for i := range b.Sets {
		s, assumed := &b.Sets[i], len(b.assumed)
		switch runs, is := bySet[s.Name]; {
		case is:
			s.Runs, s.Said = b.completed(s, runs), true
		case s.Operated() != nil:
			s.Runs, s.Said = b.operatedRuns(s), true
		case s.Shipped():
			s.Runs, s.Said = software.Guessed, true
			b.assume("%s is sim's model of what its operator makes: its replicas are asynchronous, and a simulated operator fails over in place of the real one", s.Name)
		case b.leading(s):
			s.Runs = b.guess(s, o.restores)
		case b.WantsPrimary(s) != "" && b.LabelsOnce(s):
			s.Runs = software.Unrelieved.Runs
			b.suppose(nil, "%s runs a database with asynchronous replicas, because the Service %s selects %s; its pods get that label at startup and never fail over (override with --runs %s=…)",
				s.Name, b.WantsPrimary(s), b.PrimaryLabel(s), s.Name)
		case b.WantsPrimary(s) != "":
			s.Runs = software.Guessed
			b.suppose([]string{s.Name + "=raft"}, "%s runs a database with asynchronous replicas, because the Service %s selects %s; failover times are those of the simulated operator (if yours differs: --runs %s=raft)",
				s.Name, b.WantsPrimary(s), b.PrimaryLabel(s), s.Name)
		case b.Program(s) != nil:
			s.Runs = b.guess(s, o.restores)
		default:
			unknown = append(unknown, s.Name)
		}
		if o.scalable {
			s.Runs = b.scalableRuns(s)
		}
		if bySet[s.Name] == "" {
			s.Runs = b.withCopies(s, s.Runs)
		}
		if s.Replicas == 0 { // what would run there is no matter
			b.assumed, empty = b.assumed[:assumed], append(empty, s.Name)
			unknown = slices.DeleteFunc(unknown, func(name string) bool { return name == s.Name })
		}
	}
	b.leaveStrangers()
	b.assumeEnsembles()
	b.assumeParts()
	if empty != nil {
		b.assume("%s %s no pods (replicas: 0): this card does not cover %s", words.And(empty), words.Plural(len(empty), "has", "have"), words.Plural(len(empty), "it", "them"))
	}
	if len(unknown) > 0 {
		b.suppose([]string{unknown[0] + "=raft", unknown[0] + "=replicated", unknown[0] + "=plain"},
			"sim does not recognise what runs in %s, so it simulates independent servers and does not check their data (set it with --runs %s=raft, =replicated or =plain)",
			strings.Join(unknown, ", "), unknown[0])
	}
	return b.chosenProcesses(), nil
}

// process is what runs in a set.
type process struct {
	set     string
	runs    string  // in the words of --runs; "" if only listens is known
	listens []int32 // nil: at any port
}

// lines returns what runs in the sets, in lines of a scenario.
func (b *baseScenario) lines() (lines []string) {
	for _, p := range b.runs {
		lines = append(lines, p.String())
	}
	return lines
}

// chosenProcesses returns those of the sets that run more than a plain server.
func (b *baseScenario) chosenProcesses() (all []process) {
	for i := range b.Sets {
		s := &b.Sets[i]
		runs := s.InServer() + b.readiness(s) + b.earliness(s)
		if redis := b.Watching(s); redis != nil {
			runs = software.Watched.Runs + strings.TrimPrefix(runs, scenarios.Plain) + ",joins=" + redis.Name
		}
		if runs != scenarios.Plain {
			all = append(all, process{set: s.Name, runs: runs})
		}
	}
	return all
}

// earliness is a setting of processes whose port is open while they start.
func (b *baseScenario) earliness(s *rules.Set) string {
	if !b.OpensEarly(s) || strings.Contains(s.Runs, ",opensEarly=") {
		return ""
	}
	return ",opensEarly=true"
}

// listens lets the processes of a set take connections at some ports alone, so a probe of another one fails.
func (b *baseScenario) listens(s *rules.Set, ports []int32) {
	b.runs = slices.Clone(b.runs)
	if at := slices.IndexFunc(b.runs, func(p process) bool { return p.set == s.Name }); at >= 0 {
		b.runs[at].listens = ports
	} else {
		b.runs = append(b.runs, process{set: s.Name, listens: ports})
	}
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
	const own = ",ready=" + scenarios.ReadyProcess
	if b.AsksItself(s) {
		return own
	}
	if service := scenarios.PeerService(s.StatefulSet, b.Objects); service != nil && !service.Spec.PublishNotReadyAddresses {
		if s.Replicas == 1 {
			return own
		}
		b.assume("the readinessProbe of %s does not need a leader: the Service %s publishes only Ready pods, so the members could not find each other otherwise",
			s.Name, service.Name)
		return own
	}
	return ""
}

// known finds what is wrong with what a set is said to run.
func (b *baseScenario) known(name, runs string) error {
	names := make([]string, len(b.Sets))
	for i := range b.Sets {
		names[i] = b.Sets[i].Name
		if names[i] == name {
			kinds := lang.ProcessNames()
			if slices.Contains(kinds, rules.KindOf(runs)) {
				return nil
			}
			return fmt.Errorf("no process is called %q: %s", rules.KindOf(runs), words.DidYouMean(rules.KindOf(runs), kinds))
		}
	}
	return fmt.Errorf("there is no StatefulSet %q: %s", name, words.DidYouMean(name, names))
}

// String writes the process as a scenario does. Only its parser knows the options of each kind.
func (p process) String() string {
	var fields []string
	for i, option := range strings.Split(p.runs, ",") {
		switch {
		case option == "":
		case i == 0:
			fields = append(fields, "process: "+option)
		default:
			fields = append(fields, strings.Replace(option, "=", ": ", 1))
		}
	}
	if p.listens != nil {
		fields = append(fields, "listens: "+rules.Flow(p.listens))
	}
	return fmt.Sprintf("%q: {%s}", p.set, strings.Join(fields, ", "))
}

// leading reports whether the set is recognised to run something whose members follow one of them.
func (b *baseScenario) leading(s *rules.Set) bool {
	p, kind := b.Recognised(s)
	return p != nil && rules.KindOf(kind.Runs) != scenarios.Plain
}
