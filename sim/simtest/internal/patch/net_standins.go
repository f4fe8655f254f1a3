//go:build (linux || darwin || windows) && (amd64 || arm64)

package patch

import (
	"cmp"
	"context"
	"net"
	"net/netip"
	"strings"
	"syscall"
)

// These functions take the place of those of package net, and must have exactly their signatures.

func dialContext(d *net.Dialer, ctx context.Context, network, address string) (net.Conn, error) {
	if ctx.Value(probe{}) != nil {
		return nil, errDiverted
	}
	return hooks.Load().Dial(d, ctx, network, address)
}

func lookupHost(_ *net.Resolver, ctx context.Context, host string) ([]string, error) {
	if ctx.Value(probe{}) != nil {
		return nil, errDiverted
	}
	return hooks.Load().LookupHost(ctx, host)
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

func lookupSRV(r *net.Resolver, ctx context.Context, _, _, name string) (string, []*net.SRV, error) {
	none, err := lookupNone[*net.SRV](r, ctx, name)
	return "", none, err
}

func lookupNone[T any](_ *net.Resolver, _ context.Context, name string) ([]T, error) {
	return nil, &net.DNSError{Err: "no such host", Name: name, IsNotFound: true}
}

// Package net converts each IP address with one of the next four functions before it connects, binds or sends to it. So
// they see the calls that must return a socket of the machine, such as net.DialTCP, and that therefore cannot be led to
// a pod.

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
	return syscall.SockaddrInet4{Addr: addr.As4(), Port: int(to.Port())}, hooks.Load().CheckSocket(to)
}

func addrPortToSockaddrInet6(to netip.AddrPort) (syscall.SockaddrInet6, error) {
	return syscall.SockaddrInet6{Addr: to.Addr().As16(), Port: int(to.Port())}, hooks.Load().CheckSocket(to)
}
