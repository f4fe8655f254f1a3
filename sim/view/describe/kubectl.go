package describe

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/kubeevents"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
)

// Output is what a command has printed.
type Output struct {
	Lines []string
	Rows  map[int]Ref // the objects of the lines that are rows of a table, by the index of the line
	Err   error       // why the command failed; Lines does not have it
}

// Text returns the lines, followed by the error, as a terminal shows them.
func (o Output) Text() []string {
	if o.Err == nil {
		return o.Lines
	}
	return slices.Concat(o.Lines, strings.Split(o.Err.Error(), "\n"))
}

// Add appends the lines of another output after a blank line, and keeps the errors of both.
func (o *Output) Add(next Output) {
	if len(o.Lines) > 0 && len(next.Lines) > 0 {
		o.Lines = append(o.Lines, "")
	}
	o.Lines, o.Err = append(o.Lines, next.Lines...), errors.Join(o.Err, next.Err)
}

// Kubectl runs a read-only command on the objects of an instant. A command that would wait prints how things stand.
func Kubectl(rec *record.Recording, at time.Duration, command lang.Kubectl) Output {
	now := snapshot.At(rec, at)
	_, isLocal := command.Do.(cmdline.Contexts)
	if now == nil || !isLocal && isDown(now) {
		return Output{Err: kubectl.Unreachable(apiserver.Address)}
	}
	return printed(now, command)
}

func printed(now *snapshot.Snapshot, command lang.Kubectl) Output {
	out := Output{Rows: map[int]Ref{}}
	shell := terminalAt(now, command.Files)
	shell.Print = func(line string, _ ...any) { out.Lines = append(out.Lines, line) }
	shell.Row = func(obj store.Object) { out.Rows[len(out.Lines)-1] = Ref(store.KeyOf(obj)) }
	if config, is := command.Do.(cmdline.Contexts); is {
		out.Err = kubectl.Contexts(config, shell, now.Rec.Scenario.ClusterNames(), now.Here())
		return out
	}
	if get, is := command.Do.(cmdline.Get); is {
		get.Watch, get.WatchOnly = false, false // to watch is to ask again at a later instant
		command.Do = get
	}
	api := apiserver.Detached(now.Rec.Scenario, now.View, epochOf(now).Add(now.At))
	_, done, err := kubectl.Start(command.Do, shell).Proceed(api)
	if _, waits := command.Do.(cmdline.Wait); waits && !done {
		shell.Print("Still waiting for the condition.")
	}
	out.Err = err
	return out
}

// isDown reports whether the API server is stopped or has no power.
func isDown(now *snapshot.Snapshot) bool {
	stopsIt := func(f snapshot.Fault) bool {
		stop, is := f.Step.Do.(lang.Stop)
		return is && stop.Component == apiserver.Name
	}
	return slices.ContainsFunc(now.FaultsOf("stop"), stopsIt) || len(now.Blackouts(now.Here())) > 0
}

// terminalAt returns what kubectl needs to know of an instant besides the objects.
func terminalAt(now *snapshot.Snapshot, files map[string][]lang.Manifest) kubectl.Terminal {
	s, epoch := now.Rec.Scenario, epochOf(now)
	shell := kubectl.Terminal{Namespace: corev1.NamespaceDefault, Defined: s.Kinds()}
	shell.Derive = apiserver.Deriving(s, func() []corev1.Event { return kubeevents.All(now.Events, epoch, now.At) })
	shell.Events = func(obj store.Object) []corev1.Event {
		born := now.Since(obj.GetCreationTimestamp().Time)
		return kubeevents.About(now.Events, store.KindOf(obj).String(), snapshot.NameOf(obj), epoch, born, now.At)
	}
	shell.Files = func(name string) (objects []kubectl.Manifest) {
		for _, m := range files[name] {
			objects = append(objects, kubectl.Manifest{Object: apiserver.Served(s, m), Text: m.JSON()})
		}
		return objects
	}
	if s.Served { // only its API server holds real secrets
		secrets := sync.OnceValue(func() *redact.Table { return secretsIn(now.View) })
		shell.Redact = func(document string) string { return secrets().Document(document, false) }
	}
	return shell
}

// secretsIn returns a table that knows the values of all Secrets, wherever else they appear.
func secretsIn(view *store.View) *redact.Table {
	table := redact.New()
	for secret := range view.Objects(store.Secret) {
		text, _ := json.Marshal(secret) // a type of the API
		table.Document(string(text), true)
	}
	return table
}
