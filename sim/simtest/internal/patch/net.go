//go:build (linux || darwin || windows) && (amd64 || arm64)

package patch

import (
	"context"
	"errors"
	"net"
	"sync"
)

// divertNet redirects the functions of package net that dial and resolve. Operators dial with a zero net.Dialer, deep
// inside their libraries, and package net has no hook for that.
func (s *Set) divertNet() error {
	standIns, err := netStandIns()
	if err != nil {
		return err
	}
	for entry, standIn := range standIns {
		if err := s.redirect(entry, standIn); err != nil {
			return err
		}
	}
	return probeNet()
}

// netStandIns returns the replacements by the addresses of their originals, which are too long to be inlined.
var netStandIns = sync.OnceValues(func() (map[uintptr]any, error) {
	all := map[uintptr]any{
		entryOf((*net.Dialer).DialContext):   dialContext,
		entryOf((*net.Resolver).LookupHost):  lookupHost,
		entryOf((*net.Resolver).LookupCNAME): lookupCNAME,
		entryOf((*net.Resolver).LookupSRV):   lookupSRV,
		entryOf((*net.Resolver).LookupTXT):   lookupNone[string],
		entryOf((*net.Resolver).LookupAddr):  lookupNone[string],
	}
	for _, private := range []struct {
		name     string
		standIn  any
		required bool // the linker drops the others from a program that does not use them
	}{
		{"net.(*Resolver).lookupIPAddr", lookupIPAddr, true},
		{"net.(*Resolver).goLookupTXT", lookupNone[string], false},
		{"net.(*Resolver).goLookupMX", lookupNone[*net.MX], false},
		{"net.(*Resolver).goLookupNS", lookupNone[*net.NS], false},
		{"net.ipToSockaddrInet4", ipToSockaddrInet4, true},
		{"net.ipToSockaddrInet6", ipToSockaddrInet6, true},
		{"net.addrPortToSockaddrInet4", addrPortToSockaddrInet4, false},
		{"net.addrPortToSockaddrInet6", addrPortToSockaddrInet6, false},
	} {
		if entry := entryAfter((*net.Dialer).DialContext, private.name); entry != 0 {
			all[entry] = private.standIn
		} else if private.required {
			return nil, unknownCode(private.name)
		}
	}
	return all, nil
})

// probe is the key of a context with which a stand-in only returns errDiverted.
type probe struct{}

var errDiverted = errors.New("simtest has diverted this call")

// probeNet checks that calls arrive at the stand-ins. The originals would answer these without the network.
func probeNet() error {
	ctx := context.WithValue(context.Background(), probe{}, true)
	_, dialled := new(net.Dialer).DialContext(ctx, "", "")
	_, named := net.DefaultResolver.LookupHost(ctx, "127.0.0.1")
	_, addressed := net.DefaultResolver.LookupIPAddr(ctx, "127.0.0.1")
	for _, err := range []error{dialled, named, addressed} {
		if !errors.Is(err, errDiverted) {
			return unknownCode("package net")
		}
	}
	return nil
}
