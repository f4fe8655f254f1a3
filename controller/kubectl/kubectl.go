// Package kubectl simulates runs of kubectl: it sends requests to the API server, waits where kubectl waits, and prints what
// kubectl prints to its output and its standard error.
// Source: k8s.io/kubectl pkg/cmd, one package per command.
package kubectl

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// Terminal is where a command runs.
type Terminal struct {
	Namespace string                                  // of the objects that the command names
	Files     func(name string) []Manifest            // the objects in a manifest file that the command names
	Print     func(line string, says ...any)          // a line of the command's output, and its meaning for programs: store.Refusals or cmdline.Waits
	Defined   kinds.Catalog                           // the custom kinds that need a definition
	Events    func(about store.Object) []corev1.Event // for describe
	Redact    func(document string) string            // replaces the secrets in JSON; nil if the objects have none
	Arrival   func(pod store.Key) uint64              // orders the evictions that a drain sends at once; nil: they arrive by name

	// Derive adds the objects of a kind that the store does not keep, such as Events, to a view. It returns nil for any
	// other kind. It may be nil.
	Derive func(view *store.View, kind store.Kind) *store.View
	// Row is told the object that the line just printed is about: a row of a table, or a result. It may be nil.
	Row func(obj store.Object)
}

// Manifest is an object in a file.
type Manifest struct {
	Object store.Object // shared
	Text   []byte       // as the file has it, in JSON; nil if that is not known
}

// refused is the error of an eviction that will not be retried.
type refused struct {
	error
	pod store.Key
}

func (r refused) Unwrap() error { return r.error }

// refusalsIn returns the evictions that made a command fail.
func refusalsIn(err error) (all store.Refusals) {
	for _, one := range flattened(err) {
		if r, is := one.(refused); is {
			all = append(all, store.Refusal{Pod: r.pod, Final: true})
		}
	}
	return all
}

// Process is a running command. Proceed is called when it begins, when the time that it asked for has passed, and after each
// call of Hear.
type Process interface {
	// Proceed takes the next step. If again > 0, it asks to be called again after that time. done means that the command has
	// ended; err is then its error, with kubectl's text, or nil.
	Proceed(api *store.Client) (again time.Duration, done bool, err error)
	// Hear receives a change of the API server's content from a watch. It gets every change, in order.
	Hear(change store.Change)
}

// Start returns the process of a command. It does nothing before the first call of Proceed.
func Start(command cmdline.Command, t Terminal) Process {
	return discovered(process(command, t), command, t)
}

func process(command cmdline.Command, t Terminal) Process {
	switch c := command.(type) {
	case cmdline.APIResources:
		return once(func(api *store.Client) error { return apiResources(api, t, c) })
	case cmdline.Apply:
		return once(func(api *store.Client) error { return applyFiles(api, t, c) })
	case cmdline.Cordon:
		return once(func(api *store.Client) error { return cordon(api, t, c.Objects, !c.Off) })
	case cmdline.CreateJob:
		return once(func(api *store.Client) error { return createJob(api, t, c) })
	case cmdline.Delete:
		return &deletion{terminal: t, command: c}
	case cmdline.Drain:
		return &drain{terminal: t, command: c}
	case cmdline.DryRun:
		return dryRun{terminal: t, command: c}
	case cmdline.Evict:
		return once(func(api *store.Client) error { return evict(api, t, c) })
	case cmdline.Get:
		if c.Watch || c.WatchOnly {
			return watch(c, t)
		}
		return once(func(api *store.Client) error { return get(api, t, c) })
	case cmdline.Label:
		return once(func(api *store.Client) error { return label(api, t, c) })
	case cmdline.Patch:
		return once(func(api *store.Client) error { return patch(api, t, c) })
	case cmdline.Rollout:
		if c.Verb == "status" {
			return &rolloutStatus{terminal: t, command: c}
		}
		return once(func(api *store.Client) error { return rollout(api, t, c) })
	case cmdline.Scale:
		return once(func(api *store.Client) error { return scale(api, t, c) })
	case cmdline.SetImage:
		return once(func(api *store.Client) error { return setImage(api, t, c) })
	case cmdline.Taint:
		return once(func(api *store.Client) error { return taint(api, t, c) })
	case cmdline.Wait:
		return &waiting{terminal: t, command: c}
	}
	panic(fmt.Sprintf("kubectl: no process for %T", command))
}

// once is a command that sends one request to the API server and ends.
type once func(api *store.Client) error

// Proceed runs the command.
func (f once) Proceed(api *store.Client) (time.Duration, bool, error) { return 0, true, worded(f(api)) }

// Hear does nothing.
func (once) Hear(store.Change) {}
