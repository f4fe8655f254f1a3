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
	entry := entryOfLookup()
	if entry == 0 {
		return undo, errOtherGo()
	}
	patches.ApplyFunc((*net.Dialer).DialContext, dialContext).
		ApplyFunc((*net.Resolver).LookupHost, lookupHost).
		ApplyFunc((*net.Resolver).LookupCNAME, lookupCNAME).
		ApplyFunc((*net.Resolver).LookupSRV, lookupSRV).
		ApplyFunc((*net.Resolver).LookupTXT, lookupTexts).
		ApplyFunc((*net.Resolver).LookupAddr, lookupTexts).
		ApplyCoreOnlyForPrivateMethod(unsafe.Pointer(&entry), reflect.ValueOf(lookupIPAddr))

	// The originals answer these calls without the network.
	ctx := context.WithValue(context.Background(), probe{}, true)
	_, dialled := new(net.Dialer).DialContext(ctx, "", "")
	_, named := net.DefaultResolver.LookupHost(ctx, "127.0.0.1")
	_, addressed := net.DefaultResolver.LookupIPAddr(ctx, "127.0.0.1")
	if !errors.Is(dialled, errDiverted) || !errors.Is(named, errDiverted) || !errors.Is(addressed, errDiverted) {
		return undo, errOtherGo()
	}
	return undo, nil
}

func errOtherGo() error {
	return fmt.Errorf("simtest cannot divert package net in this build with %s: use Go 1.26, and -pgo=off", runtime.Version())
}

// entryOfLookup returns the address of the function behind all lookups of IP addresses, or 0. It is not exported, and its exported callers are
// inlined. The linker keeps the functions of a file together.
var entryOfLookup = sync.OnceValue(func() uintptr {
	near := reflect.ValueOf((*net.Resolver).LookupHost).Pointer()
	for pc := near; pc < near+1<<18; pc += 16 {
		if f := runtime.FuncForPC(pc); f != nil && f.Entry() == pc && f.Name() == "net.(*Resolver).lookupIPAddr" {
			return pc
		}
	}
	return 0
})
