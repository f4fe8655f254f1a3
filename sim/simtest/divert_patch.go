//go:build (linux || darwin || windows) && (amd64 || arm64)

package simtest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"reflect"
	"runtime"
	"sync"
	"unsafe"

	"github.com/agiledragon/gomonkey/v2"
)

// divert overwrites the entries of the functions of package net that dial and resolve, until undo is called. Those are too long to be inlined.
func divert() (undo func(), err error) {
	patches := gomonkey.NewPatches()
	defer func() {
		if value := recover(); value != nil {
			err = fmt.Errorf("the system does not let simtest change the code of package net (%v): run the test in a Linux container", value)
		}
	}()
	undo = patches.Reset
	for name, entry := range entries() {
		patches.ApplyCoreOnlyForPrivateMethod(unsafe.Pointer(&entry), reflect.ValueOf(hidden[name]))
	}
	patches.ApplyFunc((*net.Dialer).DialContext, dialContext).
		ApplyFunc((*net.Resolver).LookupHost, lookupHost).
		ApplyFunc((*net.Resolver).LookupCNAME, lookupCNAME).
		ApplyFunc((*net.Resolver).LookupSRV, lookupSRV).
		ApplyFunc((*net.Resolver).LookupTXT, lookupNone[string]).
		ApplyFunc((*net.Resolver).LookupAddr, lookupNone[string])

	// The originals answer these calls without the network.
	ctx := context.WithValue(context.Background(), probe{}, true)
	_, dialled := new(net.Dialer).DialContext(ctx, "", "")
	_, named := net.DefaultResolver.LookupHost(ctx, "127.0.0.1")
	_, addressed := net.DefaultResolver.LookupIPAddr(ctx, "127.0.0.1")
	if !errors.Is(dialled, errDiverted) || !errors.Is(named, errDiverted) || !errors.Is(addressed, errDiverted) || entries()["ipToSockaddrInet4"] == 0 {
		return undo, fmt.Errorf("simtest cannot divert package net in this build with %s: use Go 1.26, and -pgo=off", runtime.Version())
	}
	return undo, nil
}

// hidden has the functions of package net that are not exported. The exported callers of those of the resolver are inlined.
var hidden = map[string]any{
	"(*Resolver).lookupIPAddr": lookupIPAddr,
	"(*Resolver).goLookupTXT":  lookupNone[string],
	"(*Resolver).goLookupMX":   lookupNone[*net.MX],
	"(*Resolver).goLookupNS":   lookupNone[*net.NS],
	"ipToSockaddrInet4":        ipToSockaddrInet4,
	"ipToSockaddrInet6":        ipToSockaddrInet6,
	"addrPortToSockaddrInet4":  addrPortToSockaddrInet4,
	"addrPortToSockaddrInet6":  addrPortToSockaddrInet6,
}

// entries returns the addresses of those that the program has.
var entries = sync.OnceValue(func() map[string]uintptr {
	all := map[string]uintptr{}
	for name := range hidden {
		if entry := entryAfter((*net.Dialer).DialContext, "net."+name); entry != 0 {
			all[name] = entry
		}
	}
	return all
})

// entryAfter returns the address of a function that is not exported, or 0. The linker keeps a package together, in the order of its files.
func entryAfter(neighbour any, name string) uintptr {
	near := reflect.ValueOf(neighbour).Pointer()
	for pc := near; pc < near+1<<20; pc += 16 {
		if f := runtime.FuncForPC(pc); f != nil && f.Entry() == pc && f.Name() == name {
			return pc
		}
	}
	return 0
}
