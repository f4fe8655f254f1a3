package serve

import (
	"slices"
	"strings"
	"sync"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// logbook has the logs of a cluster's pods: the events of the trace about their containers and processes, in words.
type logbook struct {
	bell
	mu    sync.Mutex
	limit int
	pods  map[string]*podLog // by the name in the trace
}

// podLog has the lines of all containers of a pod. They are numbered from 0.
type podLog struct {
	lines   []logLine
	dropped int              // the number of the first of them
	runs    map[string][]run // the last two of each container
	gone    bool
}

type logLine struct {
	at        time.Time
	container string // "" for the one that runs the database
	text      string
}

// run is the life of a container: the lines from one number until before another, which is open while it lasts.
type run struct{ from, until int }

const open = 1<<31 - 1

func newLogbook(limit int) *logbook { return &logbook{limit: limit, pods: map[string]*podLog{}} }

// note takes in an event of the trace.
func (b *logbook) note(e sim.Event, at time.Time) {
	pod := e.Pod()
	if e.Kind == trace.KindMember {
		pod = e.Name
	}
	if pod == "" {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	log := b.pods[pod]
	switch {
	case log == nil && e.Kind == trace.KindContainer && e.Verb == trace.VerbStart:
		log = &podLog{runs: map[string][]run{}}
		b.pods[pod] = log
		log.add(&e, at, b.limit)
	case log == nil:
		return
	case e.Kind == "Pod" && e.Verb == trace.VerbRemove:
		log.gone = true
		delete(b.pods, pod)
	case e.Kind != "Pod" || e.ActorIs(trace.ActorAgent, pod): // the agent moves the pod's labels
		log.add(&e, at, b.limit)
	default:
		return
	}
	b.ring()
}

func (l *podLog) add(e *sim.Event, at time.Time, limit int) {
	e.Complete()
	line, number := logLine{at: at, text: words.Printable(story.Sentence(e, sim.Detail))}, l.dropped+len(l.lines)
	if e.Kind == trace.KindContainer {
		line.container = e.Name[strings.LastIndexByte(e.Name, '/')+1:]
		runs := l.runs[line.container]
		last := len(runs) - 1
		if last >= 0 && (e.Verb == trace.VerbExit || e.Verb == trace.VerbKill) {
			runs[last].until = min(runs[last].until, number+1)
		}
		if e.Verb == trace.VerbStart {
			if last >= 0 {
				runs[last].until = min(runs[last].until, number)
			}
			l.runs[line.container] = append(runs[max(last, 0):], run{number, open})
		}
	}
	if l.lines = append(l.lines, line); len(l.lines) > limit {
		l.lines, l.dropped = l.lines[1:], l.dropped+1
	}
}

// logReader reads one run of one container.
type logReader struct {
	book      *logbook
	log       *podLog
	container string
	main      bool // it runs the database
	from      int  // of the run
	next      int
}

// reader returns a reader of a container's latest run, or of the one before it. It returns nil if there is no such run.
func (b *logbook) reader(pod, container string, main, before bool) *logReader {
	b.mu.Lock()
	defer b.mu.Unlock()
	log := b.pods[pod]
	if log == nil {
		return nil
	}
	runs := log.runs[container]
	if before && len(runs) > 0 {
		runs = runs[:len(runs)-1]
	}
	if len(runs) == 0 {
		return nil
	}
	from := runs[len(runs)-1].from
	return &logReader{book: b, log: log, container: container, main: main, from: from, next: from}
}

// read returns the lines since the last call, and reports whether more can come.
func (r *logReader) read() (lines []logLine, more bool) {
	r.book.mu.Lock()
	defer r.book.mu.Unlock()
	runs := r.log.runs[r.container]
	i := slices.IndexFunc(runs, func(x run) bool { return x.from == r.from })
	if i < 0 {
		return nil, false
	}
	for r.next = max(r.next, r.log.dropped); r.next < min(runs[i].until, r.log.dropped+len(r.log.lines)); r.next++ {
		if line := r.log.lines[r.next-r.log.dropped]; line.container == r.container || line.container == "" && r.main {
			lines = append(lines, line)
		}
	}
	return lines, runs[i].until == open && !r.log.gone
}
