package main

import (
	"fmt"
	"io"
	"os"
	"os/signal"
	"sync"

	"github.com/spf13/pflag"

	"statefulsim/cmd/sim/internal/heap"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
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
		return objects.Unpack(data)
	}
	return scenarios.GiveManifests(names, recursive, os.Stdin)
}

func init() { source.OnLargeInput = sync.OnceFunc(heap.Spare) }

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
