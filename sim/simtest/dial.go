package simtest

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/serve"
)

const (
	// connectWithin is how long Linux repeats a SYN (Documentation/networking/ip-sysctl.rst: tcp_syn_retries).
	connectWithin = 127 * time.Second
	// resolveWithin is two attempts of 5 s (resolv.conf(5)).
	resolveWithin = 10 * time.Second
)

// searchPath is that of a pod in the namespace default, and then the name itself (kubernetes.io: DNS for Services and Pods).
var searchPath = []string{".default.svc.cluster.local", ".svc.cluster.local", ".cluster.local", ""}

var errRefused = os.NewSyscallError("connect", syscall.ECONNREFUSED)

func noSuchHost(name string) error {
	return &net.DNSError{Err: "no such host", Name: name, IsNotFound: true}
}

// resolve returns the addresses that the cluster's DNS has for a name.
func (s *stage) resolve(ctx context.Context, host string) ([]string, error) {
	path := searchPath
	if strings.HasSuffix(host, ".") {
		path = []string{""}
	}
	for _, suffix := range path {
		ips, answered, err := s.world.live.Resolve(strings.ToLower(strings.TrimSuffix(host, ".")) + suffix)
		switch {
		case err != nil:
			return nil, &net.DNSError{Err: "server misbehaving", Name: host, IsTemporary: true, UnwrapErr: err}
		case !answered:
			select {
			case <-ctx.Done():
			case <-time.After(resolveWithin):
			}
			return nil, &net.DNSError{Err: "i/o timeout", Name: host, IsTimeout: true, IsTemporary: true, UnwrapErr: ctx.Err()}
		case len(ips) > 0:
			return ips, nil
		}
	}
	return nil, noSuchHost(host)
}

// dial connects a program to a pod, a Service or the API server.
func (s *stage) dial(ctx context.Context, network, address string) (net.Conn, error) {
	if !strings.HasPrefix(network, "tcp") {
		return nil, errors.New("the simulated cluster has only TCP")
	}
	host, service, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	if "http://"+host == serve.InProcess {
		return s.dialAPI()
	}
	port, err := strconv.ParseUint(service, 10, 16)
	if err != nil {
		return nil, &net.AddrError{Err: "invalid port", Addr: address}
	}
	ips, err := lookupHost(ctx, host)
	for _, ip := range ips {
		var c net.Conn
		addr, _ := netip.ParseAddr(ip)
		if c, err = s.connect(ctx, netip.AddrPortFrom(addr, uint16(port))); err == nil {
			s.world.mu.Lock()
			defer s.world.mu.Unlock()
			s.world.connected = true
			return c, nil
		} else if ctx.Err() != nil {
			break
		}
	}
	s.world.count(&s.world.failedDials, address)
	return nil, err
}

// connect repeats its attempt while nothing answers.
func (s *stage) connect(ctx context.Context, to netip.AddrPort) (net.Conn, error) {
	s.mu.Lock()
	s.dials++
	turn := s.dials
	s.mu.Unlock()
	if routes, isService := s.world.live.Routes(to); len(routes) > 0 {
		to = routes[turn%len(routes)]
	} else if isService { // kube-proxy rejects the packet (pkg/proxy/iptables/proxier.go: "has no endpoints")
		return nil, errRefused
	}
	for pause, waited := time.Second, time.Duration(0); waited < connectWithin; pause, waited = 2*pause, waited+pause {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		} else if c, err := s.knock(to); c != nil || err != nil {
			return c, err
		} else if waited == 0 && !s.isOfAPod(to.Addr().String()) {
			return nil, os.NewSyscallError("connect", syscall.EHOSTUNREACH)
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(pause):
		}
	}
	return nil, os.NewSyscallError("connect", syscall.ETIMEDOUT)
}

// knock makes one attempt. It returns nothing if nothing answers.
func (s *stage) knock(to netip.AddrPort) (net.Conn, error) {
	if err := s.refresh(); err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var err error
	if to.Addr().IsLoopback() {
		err = errRefused
	}
	for _, box := range s.boxes { // those with hostNetwork share an address
		if box.IP != to.Addr().String() || box.CutOff {
			continue
		}
		if p := s.podOf(box.Pod.UID); p != nil {
			if c := p.listeners[to.Port()].connect(p); c != nil {
				return c, nil
			}
		}
		err = errRefused
	}
	return nil, err
}

// isOfAPod reports whether the API server has a pod with this address. It is assumed that the network rejects packets for other addresses.
func (s *stage) isOfAPod(ip string) bool {
	pods := slices.Collect(store.All[*corev1.Pod](s.world.live.Served("").Stored))
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.Status.PodIP == ip })
}

// dialAPI connects to the API server. client-go dials it for the requests that it upgrades, whatever the Transport of its configuration.
func (s *stage) dialAPI() (net.Conn, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.api == nil && !s.ended {
		s.api = newListener(s, &net.UnixAddr{Name: serve.InProcess}) // the server takes a TCP address for a real socket
		go serveUntilClosed(s.api, s.serveAPI)
	}
	if s.world.live.Served("").Down == nil {
		if c := s.api.connect(nil); c != nil {
			return c, nil
		}
	}
	return nil, errRefused
}
