// Package apiserver compares controller/api with Kubernetes' own API server: the same request on the same objects must get the same answer.
package apiserver

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"

	"statefulsim/controller/api"
	"statefulsim/controller/api/definitions"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

var (
	requests = flag.Int("requests", 2000, "the number of generated requests")
	seed     = flag.Uint64("seed", 1, "the seed of the requests")
	show     = flag.String("show", "", "print the known differences whose name matches this pattern")
)

// episode is the number of requests about one kind that build on each other. After them the objects are as at the beginning.
const episode = 10

// favored are the kinds that get more episodes than the others, since operators write them most.
var favored = []string{"StatefulSet", "Pod", "Database", "Service", "PersistentVolumeClaim"}

// uncompared are served kinds without an example: the registry of one is in the aggregator, and the other needs a certificate.
var uncompared = []string{"APIService", "ClusterTrustBundle"}

// TestRequests runs in virtual time, so both servers write the same timestamps and ages.
func TestRequests(t *testing.T) {
	klog.SetLogger(logr.Discard())
	synctest.Test(t, func(t *testing.T) {
		p, all, found := newPair(), examples(), newTally()
		populate(t, p, all, found)
		beginning, r := *p.ours, rand.New(rand.NewPCG(*seed, 0))
		turns := turnsOf(all)
		for i := range *requests {
			if i%episode == 0 {
				*p.ours = beginning
			}
			time.Sleep(time.Second)
			e := turns[i/episode%len(turns)]
			req := generate(r, e, p.find)
			ours, theirs, differences := p.compare(req)
			found.add(exchange{e, req, ours, theirs}, differences)
		}
		found.report(t, len(all))
	})
}

// turnsOf returns the kinds in the order of their episodes: each once, the simulated ones again, and the favored ones many times.
func turnsOf(all []*example) []*example {
	turns := slices.Clone(all)
	for _, e := range all {
		if e.file == "simulated" {
			turns = append(turns, e, e)
		}
		if slices.Contains(favored, e.GVK.Kind) {
			turns = append(turns, slices.Repeat([]*example{e}, 15)...)
		}
	}
	return turns
}

// populate creates the objects with which every episode begins. These requests are compared too.
func populate(t *testing.T, p *pair, all []*example, found *tally) {
	for _, e := range all {
		resources := api.Resources(p.ours.View())
		i := slices.IndexFunc(resources, func(r *api.Resource) bool { return r.GVK == e.gvk() })
		if i < 0 {
			t.Fatalf("%v is not served", e.gvk())
		}
		e.Resource = resources[i]
		for _, where := range e.places() {
			req := api.Request{Method: http.MethodPost, Path: e.path(place{namespace: where.namespace}), Agent: "creator", Type: jsonType, Body: text(e.manifest(where))}
			ours, theirs, differences := p.compare(req)
			if ours.Code != http.StatusCreated {
				t.Errorf("creating %s: %d %v", e.path(where), ours.Code, at(ours.Body, "message"))
			}
			found.explain(exchange{e, req, ours, theirs}, differences)
			if e.Kind == kinds.Definitions {
				must(definitions.New().Reconcile(store.Key{Kind: e.Kind, Name: where.name}, nil, p.ours.At(time.Now(), nil)))
				time.Sleep(time.Minute) // upstream delays the first objects of a new kind
			}
		}
	}
	for _, r := range api.Resources(p.ours.View()) {
		covered := slices.ContainsFunc(all, func(e *example) bool { return e.GVK == r.GVK })
		if slices.Contains(r.Verbs, "update") && !covered && !slices.Contains(uncompared, r.GVK.Kind) {
			t.Errorf("%v is served, but testdata has no example of it", r.GVK)
		}
	}
}

// exchange is a request about a kind, with both replies.
type exchange struct {
	*example
	api.Request
	ours, theirs *reply
}

func (x exchange) describe(d difference) string {
	return fmt.Sprintf("%s %s (%s, for %s) %.900q\n    %v", x.Method, x.Path, x.Type, x.Accept, x.Body, d)
}

// tally counts the requests by how their answers compare.
type tally struct {
	equal, unexplained int
	codes              map[int]int
	reasons            map[string]int      // the requests under each known difference
	surprises          map[string][]string // descriptions, by path in the reply
}

func newTally() *tally {
	return &tally{codes: map[int]int{}, reasons: map[string]int{}, surprises: map[string][]string{}}
}

func (c *tally) add(x exchange, differences []difference) {
	c.codes[x.ours.Code]++
	reasons, all := c.explain(x, differences)
	for name := range reasons {
		c.reasons[name]++
	}
	if len(differences) == 0 {
		c.equal++
	} else if !all {
		c.unexplained++
	}
}

// explain returns the names of the known differences that occur, and whether they cover all. It notes the others.
func (c *tally) explain(x exchange, differences []difference) (reasons map[string]bool, all bool) {
	reasons, all = map[string]bool{}, true
	for _, d := range differences {
		if i := slices.IndexFunc(known, func(k reason) bool { return k.covers(x, d) }); i >= 0 {
			reasons[known[i].name] = true
			if *show != "" && regexp.MustCompile(*show).MatchString(known[i].name) {
				fmt.Printf("%s: %s\n", known[i].name, x.describe(d))
			}
		} else {
			all = false
			c.surprises[d.path] = append(c.surprises[d.path], x.describe(d))
		}
	}
	return reasons, all
}

func (c *tally) report(t *testing.T, examples int) {
	for _, path := range slices.Sorted(maps.Keys(c.surprises)) {
		some := c.surprises[path]
		t.Errorf("%d differences at %s, such as:\n%s", len(some), path, strings.Join(some[:min(3, len(some))], "\n"))
	}
	t.Logf("%d requests about %d kinds: %d equal, %d differ for a known reason, %d without one", *requests, examples, c.equal, *requests-c.equal-c.unexplained, c.unexplained)
	t.Logf("our codes: %v", c.codes)
	for _, k := range known {
		t.Logf("%5d %s", c.reasons[k.name], k.name)
		if c.reasons[k.name] == 0 && *requests >= 2000 && *seed == 1 {
			t.Errorf("the known difference %q no longer occurs: remove it here and from the README", k.name)
		}
	}
}
