package standin

import (
	"net"
	"net/netip"
	"path"
	"strings"

	"golang.org/x/net/dns/dnsmessage"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// Lookup is what becomes of a question to DNS.
type Lookup int

const (
	Answered Lookup = iota
	NoSuchName
	TimesOut
)

// DNS sets what becomes of lookups of the names that match a pattern, such as "db-0.*".
func (c *Cluster) DNS(pattern string, how Lookup) { c.locked(func() { c.lookups[pattern] = how }) }

func (c *Cluster) domain() string { return c.Namespace + ".svc.cluster.local" }

func (c *Cluster) resolver() string {
	return "nameserver " + gateway + "\nsearch " + c.domain() + " svc.cluster.local cluster.local\noptions ndots:5\n"
}

// resolve follows kubernetes/dns: docs/specification.md, except that every Service is taken to be headless.
func (c *Cluster) resolve(name string) (ips []string) {
	for _, service := range list[*corev1.Service](c) {
		for _, spec := range list[*corev1.Pod](c) {
			p, own := c.pods[spec.Name], service.Name+"."+c.domain()+"."
			if p == nil || !labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(spec.Labels)) || !p.ready() && !service.Spec.PublishNotReadyAddresses {
				continue
			}
			if name == own || spec.Spec.Subdomain == service.Name && name == spec.Spec.Hostname+"."+own {
				ips = append(ips, p.ip)
			}
		}
	}
	return ips
}

func (c *Cluster) serveDNS() error {
	socket, err := net.ListenPacket("udp", gateway+":53")
	if err != nil {
		return err
	}
	c.running.Go(func() { <-c.ctx.Done(); socket.Close() })
	c.running.Go(func() {
		for packet := make([]byte, 4096); ; {
			n, from, err := socket.ReadFrom(packet)
			if err != nil {
				return
			}
			var m dnsmessage.Message
			if m.Unpack(packet[:n]) == nil && len(m.Questions) == 1 && c.answer(&m) {
				packed, _ := m.Pack()
				socket.WriteTo(packed, from)
			}
		}
	})
	return nil
}

// answer makes a question into its answer, and reports whether that is sent.
func (c *Cluster) answer(m *dnsmessage.Message) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	q := m.Questions[0]
	name := strings.ToLower(q.Name.String())
	ips := c.resolve(name)
	for pattern, how := range c.lookups {
		if matches, _ := path.Match(pattern, name); matches && how == TimesOut {
			return false
		} else if matches && how == NoSuchName {
			ips = nil
		}
	}
	m.Response, m.Authoritative, m.RecursionAvailable, m.Additionals = true, true, true, nil
	if ips == nil {
		m.RCode = dnsmessage.RCodeNameError
	}
	for _, ip := range ips {
		if q.Type == dnsmessage.TypeA {
			m.Answers = append(m.Answers, dnsmessage.Resource{Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class, TTL: 5},
				Body: &dnsmessage.AResource{A: netip.MustParseAddr(ip).As4()}})
		}
	}
	return true
}
