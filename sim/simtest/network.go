package simtest

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"strings"
	"time"
)

// This file decides where dials and lookups lead: to the cluster from inside, and only to loopback from outside.

var (
	errInside  = errors.New("a program of simtest cannot use the machine's network: reach pods with net.Dial and TCP, and turn off its servers")
	errOutside = errors.New("while a cluster of simtest runs, the test reaches only loopback: dial pods in a program of Cluster.Go")
)

// injectedDial is the Dial of every rest.Config. It needs no patch.
func injectedDial(ctx context.Context, network, address string) (net.Conn, error) {
	return dialContext(new(net.Dialer), ctx, network, address)
}

func dialContext(d *net.Dialer, ctx context.Context, network, address string) (c net.Conn, err error) {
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

func lookupHost(ctx context.Context, host string) ([]string, error) {
	if _, err := netip.ParseAddr(host); err == nil {
		return []string{host}, nil
	} else if host == "localhost" {
		return []string{"127.0.0.1"}, nil
	} else if w := around(); w != nil {
		return w.stage.resolve(ctx, host)
	}
	return nil, &net.DNSError{Err: errOutside.Error(), Name: host, UnwrapErr: errOutside}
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
