package simtest

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"statefulsim/sim/serve"
	"statefulsim/sim/serve/search"
)

// FindingVariable is the variable of the environment that makes Search look for one finding, and tell all about it.
const FindingVariable = "SIMTEST_FINDING"

// SearchOptions adjust a search. The zero value suits most operators.
type SearchOptions struct {
	// Quiet is for how long nothing must change until the operator counts as being at rest; 0 means 40 s. Raise it above the longest time
	// that the operator waits between two parts of one job.
	Quiet time.Duration
	// Changes is for how many fields of the resource a change is drawn; 0 means 32, and a negative number none.
	Changes int
	// Ignore has kinds ("Job") and beginnings of paths ("MysqlCluster:status.history", "*:metadata.labels") that may differ.
	Ignore []string
	// Kinds limits the search to some of "crash", "error", "stale", "unseen" and "change".
	Kinds []string
	// Accept has the IDs of findings that do not fail the test. An ID stands for a way to go wrong, so it also covers later bugs of that sort.
	Accept []string
}

// Search looks for bugs of the operator, which is the first program that runs. It needs no checks. Each step is a manifest to apply (a file, or
// YAML of several lines) or a line for Do, and the operator comes to rest after each. Search runs them undisturbed. Then it kills the operator
// after each write, fails writes that took effect, restarts it on old caches, hides steps from it, and draws changes from the schema of its
// resource. The test fails with one story for each way in which that ends otherwise.
//
// Like Explore, it ends c and gives each run a new cluster.
func (c *Cluster) Search(steps ...string) {
	c.t.Helper()
	c.SearchWith(SearchOptions{}, steps...)
}

// SearchWith is Search with options.
func (c *Cluster) SearchWith(o SearchOptions, steps ...string) {
	c.t.Helper()
	workload, err := search.ReadSteps(steps)
	if err != nil {
		c.t.Fatalf("simtest: %v", err)
	}
	first := slices.IndexFunc(c.programs, func(p *Program) bool { return !p.stopped && !p.onlyWebhooks() })
	if first < 0 {
		c.t.Fatal("simtest: Search needs an operator: start it with Go first")
	}
	if c.End(); c.t.Failed() {
		c.t.FailNow()
	}
	s := &stages{like: c, operator: c.programs[first]}
	c.explored, s.operator.stopped = true, true // the search starts it, and runLike the others
	only := os.Getenv(FindingVariable)
	result, err := search.Run(search.Options{Open: s.open, Seed: c.seed, Steps: workload, Quiet: o.Quiet, Changes: o.Changes, Ignore: o.Ignore,
		Kinds: o.Kinds, Only: only, Replays: c.replays(),
		Learnt: func(ends []search.Outcome) {
			c.t.Helper()
			c.t.Log(strings.Join(append(search.Tell(ends), s.last.cluster.world.troubles()...), "\n"))
		},
		Progress: func(kind search.Kind, left int) {
			if testing.Verbose() && kind != s.kind {
				s.kind = kind
				fmt.Fprintf(c.t.Output(), "%s: %d to try\n", kind, left)
			}
		},
		Found: func(f search.Finding) {
			if testing.Verbose() {
				fmt.Fprintln(c.t.Output(), "found", f.ID)
			}
		}})
	for _, f := range result.Findings {
		switch story := strings.Join(f.Lines(), "\n"); {
		case only != "":
			c.t.Errorf("%s\n%s", story, s.account())
		case slices.Contains(o.Accept, f.ID):
			c.t.Logf("accepted: %s", f.Lines()[0])
		default:
			c.t.Errorf("%s\n  for its log and scenario: %s=%s %s", story, FindingVariable, f.ID, repetition(c.t.Name(), c.seed))
		}
	}
	if errors.Is(err, errLate) {
		c.t.Fatalf("simtest: %v\nSo far: %s", err, result.Summary())
	} else if err != nil && only != "" {
		c.t.Fatalf("simtest: %v", err)
	} else if err != nil {
		c.t.Fatalf("simtest: %v\n%s", err, s.account())
	}
	c.t.Log(result.Summary())
}

// stages makes the clusters of a search.
type stages struct {
	like     *Cluster
	operator *Program
	last     *trial
	kind     search.Kind // that is being tried
}

// errLate ends a search before go test would, whose panic loses the findings.
var errLate = errors.New("the search is not complete, since the test's time is nearly over: raise go test's -timeout, or choose SearchOptions.Kinds")

// reserve is the real time that it leaves for the rest of the test.
const reserve = 5 * time.Second

func (s *stages) inTime() error {
	if t, is := s.like.t.(interface{ Deadline() (time.Time, bool) }); is {
		if end, has := t.Deadline(); has && time.Until(end.Round(0)) < reserve { // the monotonic clock stands still while a cluster runs
			return errLate
		}
	}
	return nil
}

func (s *stages) open(seed uint64, play func(search.Stage) error) (failure string, err error) {
	t := &trial{TB: s.like.t}
	s.last = t
	t.whole(func() {
		c := start(t, s.like.setup, seed, &shaking{})
		t.cluster = c
		c.disturbed.Store(true) // an operator may exit when it is cut off
		c.runLike(s.like)
		var running *Program
		err = play(search.Stage{Live: c.world.live, HTTP: &http.Client{Transport: c.Config().Transport},
			Start: func(tap *serve.Tap) error {
				running = c.Go(s.operator.name, func(ctx context.Context, cfg *rest.Config) error {
					cfg.Transport = tapped{cfg.Transport, tap}
					return s.operator.run(ctx, cfg)
				})
				return nil
			},
			Kill: func() { running.Kill() },
			Pass: func(d time.Duration) error {
				c.Run(d)
				return s.inTime()
			}})
	})
	if t.cluster == nil {
		return "", fmt.Errorf("a cluster did not start: %s", strings.Join(t.errors, "\n"))
	}
	return strings.Join(t.errors, "\n"), err
}

// account tells what happened in the latest cluster.
func (s *stages) account() string {
	if s.last == nil || s.last.cluster == nil {
		return ""
	}
	return strings.Join(append(s.last.errors, s.last.cluster.account()), "\n")
}

// tapped is the connection of the operator in a search.
type tapped struct {
	http.RoundTripper
	tap *serve.Tap
}

func (t tapped) RoundTrip(req *http.Request) (*http.Response, error) {
	return t.RoundTripper.RoundTrip(req.WithContext(t.tap.Context(req.Context())))
}
