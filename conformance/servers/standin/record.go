package standin

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var (
	recording = flag.Bool("record", false, "record the servers under faults, and add the runs to the recordings; it needs a quiet machine")
	repeats   = flag.Int("repeats", 3, "runs of each fault")
	into      = flag.String("into", root+"/sim/internal/database/recorded/testdata", "the folder of the recordings")
)

// System is a database to record.
type System struct {
	File    string         `json:"-"` // of its recording, without .json
	Name    string         `json:"system"`
	Version string         `json:"version"`
	Options map[string]any `json:"options"` // what is set; all else has its default
	Client  string         `json:"client"`

	Start   func(t *testing.T) *Cluster `json:"-"` // also makes one database of the members
	Members []string                    `json:"-"` // the pods; the claim of each is data-POD
	Leader  func(c *Cluster) string     `json:"-"` // the member that leads, or that the client depends on most; "" if there is none
	Whole   func(c *Cluster) bool       `json:"-"` // all members serve and have caught up
	Connect func(c *Cluster) Client     `json:"-"`
	Away    time.Duration               `json:"-"` // how long a member that was ended stays away
	Faults  []Fault                     `json:"-"`
}

// Client writes numbers that can be read back. Write is called again whether or not the last call has returned.
type Client interface {
	Write(n int) error
	Read() (map[int]bool, error)
	Close()
}

// Fault breaks a system, and returns when its cause is over. The members are in order, the leader first.
type Fault struct {
	Name  string
	Break func(c *Cluster, members []string, away time.Duration)
}

// Usual are the faults that each system is put through.
func Usual() []Fault {
	hit := func(who int, signal syscall.Signal) func(*Cluster, []string, time.Duration) {
		return func(c *Cluster, members []string, away time.Duration) {
			c.Stop(signal, members[who])
			time.Sleep(away)
			c.Resume(members[who])
		}
	}
	return []Fault{
		{"follower killed", hit(1, syscall.SIGKILL)},
		{"leader killed", hit(0, syscall.SIGKILL)},
		{"leader stopped in order", hit(0, syscall.SIGTERM)},
		{"leader silent for 60 s", func(c *Cluster, members []string, _ time.Duration) {
			c.Signal(syscall.SIGSTOP, members[0])
			time.Sleep(time.Minute)
			c.Signal(syscall.SIGCONT, members[0])
		}},
		{"majority killed, then one comes back", func(c *Cluster, members []string, away time.Duration) {
			c.Stop(syscall.SIGKILL, members[:len(members)/2+1]...)
			time.Sleep(10 * time.Second)
			c.Resume(members[0])
			time.Sleep(away)
			c.Resume(members...)
		}},
		{"all killed and started again", func(c *Cluster, members []string, _ time.Duration) {
			c.Stop(syscall.SIGKILL, members...)
			c.Resume(members...)
		}},
		{"empty data folder, old name", func(c *Cluster, members []string, _ time.Duration) {
			c.Stop(syscall.SIGKILL, members[1])
			c.Wipe("data-" + members[1])
			time.Sleep(2 * time.Second)
			c.Resume(members[1])
		}},
	}
}

// run is one trial of a fault. Times are in seconds.
type run struct {
	Failed float64 `json:"writes_failed_s"` // the longest time without an acknowledged write
	Lost   int     `json:"lost"`
	Person bool    `json:"needs_person"` // it was not whole within patience
	Saw    string  `json:"client_saw,omitempty"`
	Load   float64 `json:"load"` // of the machine, at the end
}

// patience is how long the members get after a fault.
const patience = 75 * time.Second

// Record is a test that runs only with -record. It keeps a cluster for the next trial as long as that has come back whole, with all data.
func (s *System) Record(t *testing.T) {
	if !*recording {
		t.Skip("it runs with -record")
	}
	var trials []Fault
	for _, f := range s.Faults {
		trials = append(trials, slices.Repeat([]Fault{f}, max(0, *repeats-len(s.update(t, f.Name).Runs)))...)
	}
	if only := os.Getenv("SIM_FAULTS"); only != "" { // so that several processes can share the faults
		trials = slices.DeleteFunc(trials, func(f Fault) bool { return !slices.Contains(strings.Split(only, ";"), f.Name) })
	}
	for len(trials) > 0 && !t.Failed() {
		t.Run("cluster", func(t *testing.T) {
			c := s.Start(t)
			for sound := true; sound && len(trials) > 0; trials = trials[1:] {
				r := s.try(c, trials[0], len(trials)*1_000_000)
				t.Logf("%s: %+v", trials[0].Name, r)
				s.update(t, trials[0].Name, r)
				sound = !r.Person && r.Lost == 0
			}
		})
	}
}

func (s *System) try(c *Cluster, f Fault, first int) (r run) {
	at := -1
	c.Until("the cluster is whole, and has a leader", func() bool { at = slices.Index(s.Members, s.Leader(c)); return at >= 0 && s.Whole(c) })
	client := s.Connect(c)
	defer client.Close()
	c.Until("it takes a write", func() bool { return client.Write(first) == nil })
	w := &writer{errors: map[string]int{}}
	stop := w.start(client, first+1)
	time.Sleep(3 * time.Second)
	broken := time.Now()
	f.Break(c, slices.Concat(s.Members[at:], s.Members[:at]), s.Away)
	over := time.Now()
	r.Person = !Within(patience, func() bool { return s.Whole(c) && w.since(over) })
	time.Sleep(2 * time.Second)
	ended := time.Now()
	stop()
	last := broken
	for _, heard := range append(w.times, ended) {
		if heard.After(last) && !heard.After(ended) {
			r.Failed, last = max(r.Failed, float64(heard.Sub(last).Milliseconds()/10)/100), heard
		}
	}
	var there map[int]bool
	var err error
	if !Within(20*time.Second, func() bool { there, err = client.Read(); return err == nil }) {
		require.True(c.T, r.Person, "reading back: %v", err)
		w.acknowledged, r.Saw = nil, "nothing could be read back; "
	}
	r.Lost = len(slices.DeleteFunc(w.acknowledged, func(n int) bool { return there[n] }))
	r.Saw += w.usualError()
	load, _ := os.ReadFile("/proc/loadavg")
	r.Load, _ = strconv.ParseFloat(strings.Fields(string(load))[0], 64)
	return r
}

// writer begins a write every 50 ms.
type writer struct {
	mu           sync.Mutex
	acknowledged []int
	times        []time.Time
	errors       map[string]int
}

func (w *writer) start(client Client, n int) (stop func()) {
	done := make(chan struct{})
	var all sync.WaitGroup
	all.Go(func() {
		for tick := time.Tick(50 * time.Millisecond); ; n++ {
			select {
			case <-done:
				return
			case <-tick:
			}
			number := n
			all.Go(func() {
				err := client.Write(number)
				w.mu.Lock()
				defer w.mu.Unlock()
				if err != nil {
					w.errors[fmt.Sprintf("%.100s", err)]++
				} else {
					w.acknowledged, w.times = append(w.acknowledged, number), append(w.times, time.Now())
				}
			})
		}
	})
	return func() { close(done); all.Wait() }
}

func (w *writer) since(t time.Time) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.times) > 0 && w.times[len(w.times)-1].After(t)
}

func (w *writer) usualError() (usual string) {
	for text, n := range w.errors {
		if cmp.Or(n-w.errors[usual], strings.Compare(text, usual)) > 0 {
			usual = text
		}
	}
	return usual
}

// result is all runs of a fault, and their summary.
type result struct {
	Fault  string    `json:"fault"`
	Failed []float64 `json:"writes_failed_s"` // least, median, most; null if writes came back in no run
	Lost   int       `json:"lost"`            // the most in one run
	Person bool      `json:"needs_person"`    // in any run
	Runs   []run     `json:"runs"`
}

// update adds runs of a fault to the recording, and returns all that it has. Several processes may do so at once.
func (s *System) update(t *testing.T, fault string, runs ...run) result {
	file, err := os.OpenFile(*into+"/"+s.File+".json", os.O_CREATE|os.O_RDWR, 0o644)
	require.NoError(t, err)
	defer file.Close()
	require.NoError(t, syscall.Flock(int(file.Fd()), syscall.LOCK_EX))
	var old struct{ Faults []result }
	json.NewDecoder(file).Decode(&old) // it is empty at first
	at := slices.IndexFunc(old.Faults, func(r result) bool { return r.Fault == fault })
	if at < 0 {
		at, old.Faults = len(old.Faults), append(old.Faults, result{Fault: fault})
	}
	old.Faults[at] = summed(fault, append(old.Faults[at].Runs, runs...))
	text, err := json.MarshalIndent(struct {
		*System
		Faults []result `json:"faults"`
	}{s, old.Faults}, "", " ")
	_, failed := file.WriteAt(append(text, '\n'), 0)
	require.NoError(t, errors.Join(err, failed, file.Truncate(int64(len(text)+1))))
	return old.Faults[at]
}

func summed(fault string, runs []run) result {
	r := result{Fault: fault, Runs: runs}
	var gaps []float64
	for _, one := range runs {
		if r.Lost, r.Person = max(r.Lost, one.Lost), r.Person || one.Person; !one.Person || one.Failed < patience.Seconds() {
			gaps = append(gaps, one.Failed)
		}
	}
	if slices.Sort(gaps); gaps != nil {
		r.Failed = []float64{gaps[0], gaps[len(gaps)/2], gaps[len(gaps)-1]}
	}
	return r
}
