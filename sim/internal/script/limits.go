package script

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
	"statefulsim/sim/trace"
	"statefulsim/volume/files"
)

// The limits of a script that runs, besides those of package shell. "sim explain limit script" states them.
const (
	mostWork    = 500_000 * shell.Step
	workAsleep  = 200 * shell.Step // what a second of sleep gives back
	deepestCall = 1000
	mostShells  = 5000
	mostMemory  = 64 << 20
	mostStored  = 256 << 20

	tooDeep       shell.Excess = "its functions and scripts call each other more than 1,000 levels deep"
	tooManyShells shell.Excess = "it has more than 5,000 shells at a time"
	tooMuchMemory shell.Excess = "its variables and pipes, or one of its files, take more than 64 MiB"
	tooMuchStored shell.Excess = "its files and messages take more than 256 MiB"
)

// What things count as, in bytes.
const (
	block   = 4 << 10 // a file or a directory, besides its content
	event   = 256     // what the recording keeps, besides its text
	parsing = 32      // the work for a byte of a script, and the memory of its tree
)

// errGivenUp is what becomes of a file once its script is beyond a limit. Nobody is told of it.
var errGivenUp = errors.New("the script is not simulated")

// Costs has the accounts of a run's scripts. The Jobs of a CronJob, and the restarts of a container, share one: otherwise each of them could
// cost the whole limit.
type Costs map[string]*account

type account struct {
	shell.Budget
	paidUntil time.Duration     // sleep before this has given back its work
	mounted   map[string]string // the scripts from ConfigMaps that were run, by their paths
	told      bool
}

// usage is what one container has of these limits.
type usage struct {
	of      *account
	shells  map[*session]int // those that have not ended, with how many of their calls of functions are those of the shell around
	stored  int
	unseen  int64 // the work since its memory was last added up
	left    int64 // that of the account then
	stacked int   // steps since Go's stack was last empty
	stackAt time.Duration
	gaveUp  bool
	trees   map[string]*syntax.File   // the scripts of the manifests
	scripts map[syntax.Command]string // … by their commands
	at      struct {                  // the latest of these commands that has begun
		script string
		line   int
	}
}

func (p *Program) account() *account {
	if p.of == nil {
		p.of = &account{Budget: shell.Budget{Left: mostWork}, mounted: map[string]string{}}
	}
	return p.of
}

// begin takes over the account of earlier containers that ran the same. The time since then counts as sleep.
func (p *Program) begin() {
	if p.env.Costs == nil {
		return
	}
	pod, key := p.Self().Pod, strings.Join(p.env.Command, " ")
	if spec := p.container(); spec != nil {
		for _, v := range spec.Env {
			key += " " + v.Name + "=" + v.Value
		}
	}
	key = owner(pod) + p.env.Container + " " + strings.ReplaceAll(key, pod.Name, "")
	if earlier := p.env.Costs[key]; earlier != nil && earlier.unchanged(p.env) {
		p.of = earlier
	}
	p.env.Costs[key] = p.account()
	p.repay(p.Now())
}

func (a *account) unchanged(env Environment) bool {
	for file, text := range a.mounted {
		if now, _ := env.File(file); now != text {
			return false
		}
	}
	return true
}

// sleep waits, and gives back work for that: so a loop with pauses can go on for ever. Shells that sleep side by side get it only once.
func (p *Program) sleep(length time.Duration, then func()) {
	p.After(length, func() {
		p.repay(length)
		then()
	})
}

func (p *Program) repay(slept time.Duration) {
	a := p.account()
	slept = min(slept, p.Now()-a.paidUntil)
	a.Left, a.paidUntil = min(a.Left+slept.Milliseconds()*workAsleep/1000, mostWork), p.Now()
}

// Ended reports whether nothing more may run: the container has ended, or its script is beyond a limit. Whoever notices that first ends it.
func (p *Program) Ended() bool { return p.Host.Ended() || !p.affords(true) }

// affords gives the script up if its account says so, and reports whether it goes on. Everything that is charged comes through here.
func (p *Program) affords(charged bool) bool {
	if p.account().Excess != "" && !p.gaveUp && p.shells != nil { // before it has a shell, it is only read
		p.giveUp()
	}
	return charged && p.account().Excess == ""
}

func (p *Program) spend(work, times int) bool { return p.affords(p.account().SpendEach(work, times)) }

func (p *Program) holds(kept bool, otherwise shell.Excess) bool {
	return p.affords(p.account().Holds(kept, otherwise))
}

// handles charges for data that is read or written. What is packed is opened several times to see which copies it has.
func (p *Program) handles(data []byte) bool {
	var u unpacking
	if p.account().Excess == "" {
		u.add(data)
	}
	return p.holds(u.work <= mostMemory, tooMuchMemory) && p.spend(len(data)+4*u.work, 1)
}

// stores notes that the script keeps more bytes outside its memory, or fewer.
func (p *Program) stores(more int) bool {
	p.stored = max(p.stored+more, 0)
	return p.holds(p.stored <= mostStored, tooMuchStored)
}

// taken returns what a file or a directory on this computer counts as.
func (p *Program) taken(real string) (bytes int) {
	info, err := files.Stat(real)
	if err != nil || !p.spend(shell.Step, 1) {
		return 0
	}
	if !info.IsDir() {
		return block + int(info.Size())
	}
	entries, _ := files.ReadDir(real)
	for _, e := range entries {
		bytes += p.taken(filepath.Join(real, e.Name()))
	}
	return block + bytes
}

// records charges for an event of the run, which every viewer reads again.
func (p *Program) records(length int) bool {
	return p.spend(10*shell.Step+length*shell.Element, 1) && p.stores(event+length)
}

// opens notes a new shell, which has a copy of all variables.
func (p *Program) opens(s *session) {
	if p.shells == nil {
		p.shells = map[*session]int{}
	}
	p.shells[s] = len(s.hidden)
	p.spend(shell.Step+(len(s.vars)+len(s.functions))*8*shell.Element, 1)
}

// step takes one step of a script. Each step calls the next, so now and then the loop of the run takes it, with an empty stack.
func (s *session) step(take func()) {
	const mostStacked, often = 500, 1 << 20
	p := s.p
	if !p.spend(shell.Step, 1) || s.over() {
		return
	}
	if p.unseen, p.left = p.unseen+max(p.left-p.of.Left, shell.Step), p.of.Left; p.unseen > often {
		if p.unseen = 0; !p.holds(p.memory() <= mostMemory, tooMuchMemory) || !p.holds(len(p.shells) <= mostShells, tooManyShells) {
			return
		}
	}
	if p.stackAt != p.Now() {
		p.stackAt, p.stacked = p.Now(), 0
	}
	if p.stacked++; p.stacked <= mostStacked {
		take()
		return
	}
	p.After(0, func() {
		if p.stacked = 0; !s.over() {
			take()
		}
	})
}

// memory adds up what the shells hold. Nothing grows faster than the work that it costs, so that need not be done at each step.
func (p *Program) memory() (bytes int) {
	outputs, entries := map[*output]bool{}, 0
	add := func(vars map[string]variable) {
		for name, v := range vars {
			bytes, entries = bytes+len(name)+shell.Size(v.Variable)+8*shell.Element, entries+1+(len(v.List)+len(v.Map))/shell.Element
		}
	}
	for s, around := range p.shells {
		if s.over() { // a timeout has ended it
			delete(p.shells, s)
			continue
		}
		add(s.vars)
		for _, vars := range s.hidden[min(around, len(s.hidden)):] {
			add(vars)
		}
		for _, body := range s.functions {
			bytes += length(body, body)
		}
		for _, o := range s.out {
			if !o.drops && !outputs[o] {
				outputs[o], bytes = true, bytes+len(o.data)
			}
		}
		bytes, entries = bytes+size(s.args), entries+max(len(s.hidden)-around, 0)+len(s.functions)+len(s.args)/shell.Element+1
	}
	p.spend(entries, shell.Element)
	return bytes
}

func size(words []string) (bytes int) {
	for _, w := range words {
		bytes += len(w) + shell.Element
	}
	return bytes
}

// length returns how long the text of statements is.
func length(first, last *syntax.Stmt) int {
	return max(int(last.End().Offset())-int(first.Pos().Offset()), 0)
}

// parsed parses a script that the command is about to run; from is its file, if it may have one.
func (c *call) parsed(text, from string) (*syntax.File, error) {
	p := c.p
	if !p.holds(c.depth < deepestCall, tooDeep) || !p.spend(len(text), 1) {
		return &syntax.File{}, errGivenUp
	}
	if file := p.trees[text]; file != nil {
		return file, nil
	}
	mounted, isMounted := p.env.File(from)
	if isMounted = isMounted && mounted == text; isMounted {
		p.account().mounted[from] = text
	}
	if !p.spend(len(text), parsing) {
		return &syntax.File{}, errGivenUp
	}
	file, err := shell.Parse(text)
	if isMounted || slices.Contains(p.env.Command, text) {
		p.written(text, file, err)
	}
	excess, is := errors.AsType[shell.Excess](err)
	p.holds(!is, excess)
	return file, err
}

// written notes a script that the manifests have, so that a message can name its lines.
func (p *Program) written(text string, file *syntax.File, err error) {
	if p.trees == nil {
		p.trees, p.scripts = map[string]*syntax.File{}, map[syntax.Command]string{}
	}
	if err != nil {
		if p.at.script, p.at.line = text, 1; len(file.Stmts) > 0 {
			p.at.line += int(file.End().Line())
		}
		return
	}
	p.trees[text] = file
	for n := range syntax.Preorder(file) {
		if st, is := n.(*syntax.Stmt); is && st.Cmd != nil {
			p.scripts[st.Cmd] = text
		}
	}
}

// reaches notes where the script is. What eval or a trap runs is at the last command that the manifests have.
func (p *Program) reaches(st *syntax.Stmt) {
	if text, is := p.scripts[st.Cmd]; is {
		p.at.script, p.at.line = text, int(st.Pos().Line())
	}
}

// giveUp ends a script that is beyond a limit. It has neither failed nor worked: like other programs that are not simulated, it is taken to
// succeed, and the files that it was to write may exist.
func (p *Program) giveUp() {
	p.gaveUp = true
	if p.Host.Ended() {
		return
	}
	if spec := p.container(); spec != nil {
		for _, m := range spec.VolumeMounts {
			p.mayHave(m.MountPath)
		}
	}
	if a := p.account(); !a.told {
		a.told = true
		at := trace.Abandoned{Namespace: p.Self().Pod.Namespace, Pod: p.Self().Pod.Name, Script: p.at.script, Line: p.at.line}
		if p.env.Where != nil {
			at.Where = p.env.Where(p.at.script, p.at.line)
		}
		p.Tell(trace.Event{Verb: trace.VerbSkip, Kind: trace.KindContainer, Name: p.Self().Container, Reason: trace.ReasonUndecided, Level: trace.Headline, Data: at,
			Detail: fmt.Sprintf("the script is not simulated from its line %d on, nor when it runs again: %s. Look there for a loop or a call without an end", max(p.at.line, 1), a.Excess)})
	}
	if !p.serves() {
		p.After(0, p.Complete)
	}
}
