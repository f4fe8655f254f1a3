package simtest

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"strings"
	"syscall"
	"time"
)

// These functions take the place of those of package net while a cluster runs. Operators dial with a zero net.Dialer, deep inside their
// libraries, and package net has no hook for that.

var (
	errDiverted = errors.New("simtest has diverted this call")
	errInside   = errors.New("a program of simtest cannot use the machine's network: reach pods with net.Dial and TCP, and turn off its servers")
	errOutside  = errors.New("while a cluster of simtest runs, the test reaches only loopback: dial pods in a program of Cluster.Go")
)

// probe is the key of a context with which a call only says that it was diverted.
type probe struct{}

func dialContext(d *net.Dialer, ctx context.Context, network, address string) (c net.Conn, err error) {
	if ctx.Value(probe{}) != nil {
		return nil, errDiverted
	}
	deadline := d.Deadline
	if limit := time.Now().Add(d.Timeout); d.Timeout != 0 && (deadline.IsZero() || limit.Before(deadline)) {
		deadline = limit
	}
	if !deadline.IsZero() {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, deadline)
		defer cancel()
	}
	if w := around(); w != nil {
		c, err = w.stage.dial(ctx, network, address)
	} else {
		c, err = dialLocally(ctx, d, network, address)
	}
	if _, is := err.(*net.OpError); err != nil && !is {
		err = &net.OpError{Op: "dial", Net: network, Addr: &net.UnixAddr{Name: address}, Err: err} // that kind of address can be any text
	}
	if err != nil {
		return nil, err
	}
	return c, nil
}

// dialLocally lets the goroutines outside reach their own servers, such as those of httptest in a parallel test.
func dialLocally(ctx context.Context, d *net.Dialer, network, address string) (net.Conn, error) {
	if strings.HasPrefix(network, "unix") {
		return d.DialUnix(ctx, network, nil, &net.UnixAddr{Name: address, Net: network})
	}
	if port, is := strings.CutPrefix(address, "localhost:"); is {
		address = "127.0.0.1:" + port
	}
	if to, err := netip.ParseAddrPort(address); err == nil && to.Addr().IsLoopback() && strings.HasPrefix(network, "tcp") {
		return d.DialTCP(ctx, network, netip.AddrPort{}, to)
	}
	return nil, errOutside
}

func lookupHost(_ *net.Resolver, ctx context.Context, host string) ([]string, error) {
	if ctx.Value(probe{}) != nil {
		return nil, errDiverted
	} else if _, err := netip.ParseAddr(host); err == nil {
		return []string{host}, nil
	} else if host == "localhost" {
		return []string{"127.0.0.1"}, nil
	} else if w := around(); w != nil {
		return w.stage.resolve(ctx, host)
	}
	return nil, &net.DNSError{Err: errOutside.Error(), Name: host, UnwrapErr: errOutside}
}

func lookupIPAddr(r *net.Resolver, ctx context.Context, _, host string) (all []net.IPAddr, err error) {
	ips, err := lookupHost(r, ctx, host)
	for _, ip := range ips {
		ip, zone, _ := strings.Cut(ip, "%")
		all = append(all, net.IPAddr{IP: net.ParseIP(ip), Zone: zone})
	}
	return all, err
}

func lookupCNAME(r *net.Resolver, ctx context.Context, host string) (string, error) {
	if _, err := lookupHost(r, ctx, host); err != nil {
		return "", err
	}
	return strings.TrimSuffix(host, ".") + ".", nil
}

// The cluster's DNS has only addresses.

func lookupSRV(_ *net.Resolver, _ context.Context, _, _, name string) (string, []*net.SRV, error) {
	return "", nil, noSuchHost(name)
}

func lookupNone[T any](_ *net.Resolver, _ context.Context, name string) ([]T, error) {
	return nil, noSuchHost(name)
}

// Package net converts each IP address with one of the next four functions before it connects, binds or sends to it. So they see the calls that
// must return a socket of the machine, such as net.DialTCP, and that therefore cannot be led to a pod.

func ipToSockaddrInet4(ip net.IP, port int) (syscall.SockaddrInet4, error) {
	addr, _ := netip.AddrFromSlice(ip)
	return addrPortToSockaddrInet4(netip.AddrPortFrom(addr, uint16(port)))
}

func ipToSockaddrInet6(ip net.IP, port int, _ string) (syscall.SockaddrInet6, error) {
	addr, _ := netip.AddrFromSlice(ip)
	if addr.Unmap().IsUnspecified() { // 0.0.0.0 stands for both families
		addr = netip.IPv6Unspecified()
	}
	return addrPortToSockaddrInet6(netip.AddrPortFrom(addr, uint16(port)))
}

func addrPortToSockaddrInet4(to netip.AddrPort) (syscall.SockaddrInet4, error) {
	addr := cmp.Or(to.Addr().Unmap(), netip.IPv4Unspecified())
	if !addr.Is4() {
		return syscall.SockaddrInet4{}, &net.AddrError{Err: "non-IPv4 address", Addr: addr.String()}
	}
	return syscall.SockaddrInet4{Addr: addr.As4(), Port: int(to.Port())}, forbidden(to)
}

func addrPortToSockaddrInet6(to netip.AddrPort) (syscall.SockaddrInet6, error) {
	return syscall.SockaddrInet6{Addr: to.Addr().As16(), Port: int(to.Port())}, forbidden(to)
}

// forbidden returns why a socket of the machine must not use an address, or nil. No server has port 0, and package net binds to it once
// in a process, to learn whether there is IPv6.
func forbidden(to netip.AddrPort) error {
	addr := to.Addr().Unmap()
	switch local := !addr.IsValid() || addr.IsUnspecified() || addr.IsLoopback(); {
	case inBubble() && (!local || to.Port() != 0):
		return errInside
	case !local:
		return errOutside
	}
	return nil
}
