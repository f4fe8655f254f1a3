package simtest

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"net/netip"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// State is what a pod is to Kubernetes and to its simulated database: Ready, Terminating, Primary, Role and Leader.
type State = sim.Standing

// Pod is one run of the main container of a played pod. Its methods are for goroutines inside.
type Pod struct {
	Name, Namespace, IP string

	stage  *stage
	id     runID
	volume *sync.Map
	ctx    context.Context
	cancel context.CancelFunc

	// The lock of the stage guards these.
	box       sim.Sandbox
	plays     []*play
	listeners map[uint16]*listener
	exec      func(Command) int
	unready   bool          // the play has said so
	said      chan struct{} // wakes keepProbe; nil before the first call of Ready
	ended     bool
	vanished  bool // with its machine, so that nobody was told
}

func newPod(s *stage, box sim.Sandbox) *Pod {
	volume := cmp.Or(box.Volume, string(box.Pod.UID))
	if s.volumes[volume] == nil {
		s.volumes[volume] = &sync.Map{}
	}
	p := &Pod{Name: box.Pod.Name, Namespace: box.Pod.Namespace, IP: box.IP, stage: s, id: runID{box.Pod.UID, box.Birth}, volume: s.volumes[volume],
		box: box, listeners: map[uint16]*listener{}}
	p.ctx, p.cancel = context.WithCancel(s.world.programContext())
	return p
}

// update takes over news of the run. The caller has the lock.
func (p *Pod) update(box sim.Sandbox) {
	was := p.box
	if p.box = box; box.State != was.State || box.CutOff != was.CutOff || box.Hangs != was.Hangs {
		p.stage.wake()
	}
	if p.unready {
		p.nudge()
	}
}

// silent reports whether nothing gets to the pod's process or comes from it. The caller has the lock.
func (p *Pod) silent() bool {
	return p != nil && (p.vanished || !p.ended && (p.box.CutOff || p.box.Hangs))
}

// keepAlive is the time in which a zero net.Dialer gives up an idle connection to a dead machine: 15 s, and 9 probes of 15 s (net/dial.go).
const keepAlive = 150 * time.Second

// end ends the run. The caller has the lock.
func (p *Pod) end(withMachine bool) {
	s := p.stage
	p.ended, p.vanished = true, withMachine || p.box.CutOff
	p.cancel()
	for _, l := range p.listeners {
		l.shut()
	}
	for c := range s.conns {
		if c.pod != p {
			continue
		}
		if c.peer.shut(); p.vanished {
			time.AfterFunc(keepAlive, func() {
				s.mu.Lock()
				defer s.mu.Unlock()
				c.reset()
			})
		}
	}
	s.wake()
}

// guarded calls a function of the test, whose panic fails the test.
func (p *Pod) guarded(f func()) {
	defer func() {
		if value := recover(); value == http.ErrAbortHandler {
			panic(value)
		} else if value != nil {
			p.stage.world.fail("the play of %s panicked: %v\n%s", p.Name, value, fromPanic(debug.Stack()))
		}
	}()
	f()
}

// Context returns a context that ends with the run.
func (p *Pod) Context() context.Context { return p.ctx }

// Object returns a copy of the pod as the API server has it.
func (p *Pod) Object() *corev1.Pod {
	p.stage.mu.Lock()
	defer p.stage.mu.Unlock()
	return p.box.Pod.DeepCopy()
}

// State returns the present state. Only the pods of a set that runs a database (the scenario's key runs) have a primary.
func (p *Pod) State() State {
	p.stage.mu.Lock()
	defer p.stage.mu.Unlock()
	return p.box.State
}

// OnChange calls f with the present state, and again whenever that has changed, until the run ends. The calls are made one after the other
// on a goroutine of their own, and wait while the process hangs.
func (p *Pod) OnChange(f func(State)) {
	go p.guarded(func() {
		var told *State
		for p.ctx.Err() == nil {
			p.stage.mu.Lock()
			box, changed := p.box, p.stage.changed
			p.stage.mu.Unlock()
			if !box.Hangs && (told == nil || *told != box.State) {
				told = &box.State
				f(box.State)
			}
			select {
			case <-changed:
			case <-p.ctx.Done():
			}
		}
	})
}

// Ready says what the container answers to its readiness probe for the rest of this run, or until the next call. The kubelet notices that by
// the probe's period and thresholds, so a container without such a probe is Ready all the same. true is the answer at the start of each run,
// and overrules neither a fault nor the simulated database.
func (p *Pod) Ready(ready bool) {
	p.stage.mu.Lock()
	defer p.stage.mu.Unlock()
	if p.said == nil {
		p.said = make(chan struct{}, 1)
		go p.keepProbe()
	}
	p.unready = !ready
	p.nudge()
}

// nudge lets keepProbe look again, if it runs. The caller has the lock.
func (p *Pod) nudge() {
	select {
	case p.said <- struct{}{}:
	default:
	}
}

// keepProbe keeps a step failProbe in force while the play says that it is not ready, so that the answer is in the saved scenario.
func (p *Pod) keepProbe() {
	live, name := p.stage.world.live, p.Namespace+"/"+p.Name
	for step := ""; ; {
		p.stage.mu.Lock()
		ended, over := p.ended, p.stage.ended
		fails := p.unready && !ended && !p.box.Gone // the fault goes by name, and must not reach a successor
		p.stage.mu.Unlock()
		if over {
			return
		}
		if step != "" {
			if result, _ := live.Result(step); result.Over { // "heal all" ends faults, but not what the software says
				step = ""
			}
		}
		// An error means that the pod or the world has just ended.
		if fails && step == "" {
			target := scenarios.Target{Kind: scenarios.TargetPod, Name: name, Text: name}
			step, _ = live.Do(scenarios.Step{Do: scenarios.FailProbe{Target: target, Probe: "readiness", Own: true}})
		} else if !fails && step != "" {
			_, _ = live.Do(scenarios.Step{Do: scenarios.Heal{Step: step}})
			step = ""
		}
		if ended {
			return
		}
		select {
		case <-p.said:
		case <-p.ctx.Done():
		}
	}
}

// Peers returns the played pods that run and have the same controller, such as a StatefulSet, by name. p is among them.
func (p *Pod) Peers() (all []*Pod) {
	p.stage.mu.Lock()
	defer p.stage.mu.Unlock()
	owner := func(p *Pod) types.UID {
		if ref := metav1.GetControllerOfNoCopy(p.box.Pod); ref != nil {
			return ref.UID
		}
		return p.id.pod
	}
	for _, other := range p.stage.pods {
		if owner(other) == owner(p) {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b *Pod) int {
		return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name)) // db-9 before db-10
	})
	return all
}

// Volume returns a place for state that lives as long as the volume of the pod's first claim. Without a claim it lives as long as the pod.
func (p *Pod) Volume() *sync.Map { return p.volume }

// Listen returns a listener for a TCP port of the pod. It is closed when the run ends. The test fails if the port is taken.
func (p *Pod) Listen(port int) net.Listener {
	s := p.stage
	s.mu.Lock()
	defer s.mu.Unlock()
	ip, _ := netip.ParseAddr(p.IP)
	l := newListener(s, net.TCPAddrFromAddrPort(netip.AddrPortFrom(ip, uint16(port))))
	switch old := p.listeners[uint16(port)]; {
	case p.ended:
	case port < 1 || port > math.MaxUint16:
		s.world.fail("the play of %s cannot listen on port %d: use one from 1 to 65535", p.Name, port)
	case old != nil && !old.closed:
		s.world.fail("the play of %s listens twice on port %d: serve both with one handler", p.Name, port)
	default:
		p.listeners[uint16(port)] = l
		return l
	}
	l.shut()
	return l
}

// Handle serves HTTP on a port of the pod. For HTTPS, pass tls.NewListener(p.Listen(port), config) to http.Serve.
func (p *Pod) Handle(port int, h http.Handler) {
	go serveUntilClosed(p.Listen(port), func(w http.ResponseWriter, r *http.Request) { p.guarded(func() { h.ServeHTTP(w, r) }) })
}

func serveUntilClosed(l net.Listener, h http.HandlerFunc) { _ = http.Serve(l, h) }

// Config returns the configuration for clients of the pod. Their requests fail while the pod is cut off or hangs, and after the run.
func (p *Pod) Config() *rest.Config {
	return config("", p.Name, connection{world: p.stage.world, isCut: func() bool {
		p.stage.mu.Lock()
		defer p.stage.mu.Unlock()
		return p.ended || p.silent()
	}})
}

// Label sets a label of the pod, or removes it if the value is "". It tries every second until the API server answers. The error is that
// server's refusal, or the end of the run.
func (p *Pod) Label(key, value string) error { return p.set("labels", key, value) }

// Annotate is Label for an annotation.
func (p *Pod) Annotate(key, value string) error { return p.set("annotations", key, value) }

func (p *Pod) set(field, key, value string) error {
	entry := map[string]any{key: nil}
	if value != "" {
		entry[key] = value
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": p.id.pod, field: entry}}) // not for a successor of the same name
	if err != nil {
		return err
	}
	cfg := p.Config()
	for {
		req, err := http.NewRequestWithContext(p.ctx, http.MethodPatch, cfg.Host+"/api/v1/namespaces/"+p.Namespace+"/pods/"+p.Name, bytes.NewReader(patch))
		if err != nil {
			return err
		}
		req.Header.Set("Content-Type", string(types.MergePatchType))
		req.Header.Set("User-Agent", cfg.UserAgent)
		if resp, err := cfg.Transport.RoundTrip(req); err == nil {
			body, _ := io.ReadAll(resp.Body)
			resp.Body.Close()
			if resp.StatusCode == http.StatusOK {
				return nil
			} else if resp.StatusCode < http.StatusInternalServerError {
				return fmt.Errorf("cannot set %q in the %s of %s: %s", key, field, p.Name, body)
			}
		}
		select {
		case <-p.ctx.Done():
			return p.ctx.Err()
		case <-time.After(time.Second):
		}
	}
}
