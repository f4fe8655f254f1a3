package main

import (
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"

	"github.com/spf13/pflag"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
)

// manifestFlags defines the flags of commands that take manifests as kubectl does.
func manifestFlags(set *pflag.FlagSet, recursive *bool) {
	set.BoolVarP(recursive, "recursive", "R", false, "also read subdirectories")
}

// given reads the manifests that the user named. A worker gets them from its parent process, because standard input and pipes can be read only once,
// and a file may have changed in the meantime.
func given(names []string, recursive, worker bool) (*objects.Given, error) {
	if worker {
		data, err := fromParent()
		if err != nil {
			return nil, err
		}
		spareMemory(len(data))
		return objects.Unpack(data)
	}
	g, err := scenarios.GiveManifests(names, recursive, os.Stdin)
	if err != nil {
		return nil, err
	}
	size := 0
	for _, f := range g.Files {
		size += len(f.Data)
	}
	spareMemory(size)
	return g, nil
}

// spareMemory collects garbage sooner if the manifests have many bytes. They are kept to the end, and the heap would grow to five times that.
func spareMemory(size int) {
	if _, set := os.LookupEnv("GOGC"); !set && size > 2<<20 {
		debug.SetGCPercent(50)
	}
}

// fromParent reads what a worker gets before its tasks.
func fromParent() ([]byte, error) {
	signal.Ignore(os.Interrupt) // the parent process handles it
	var length int
	if _, err := fmt.Fscanln(os.Stdin, &length); err != nil {
		return nil, fmt.Errorf("read the manifests: %w", err)
	}
	data := make([]byte, length)
	if _, err := io.ReadFull(os.Stdin, data); err != nil {
		return nil, fmt.Errorf("read the manifests: %w", err)
	}
	return data, nil
}

// framed returns data in the form that fromParent reads.
func framed(data []byte) []byte { return append(fmt.Appendln(nil, len(data)), data...) }

// handedOver returns the manifests in the form that given reads in a worker.
func handedOver(g *objects.Given) ([]byte, error) {
	data, err := g.Pack()
	return framed(data), err
}
