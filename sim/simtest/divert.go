package simtest

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"strings"
	"time"
)

// These functions take the place of those of package net while a cluster runs. Operators dial with a zero net.Dialer, deep inside their
// libraries, and package net has no hook for that.

var (
	errDiverted = errors.New("simtest has diverted this call")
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
