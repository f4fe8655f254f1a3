// Package capture reads a real cluster through its API server, and makes of it a snapshot that can be given away.
//
// It sends nothing but GET requests, and never asks for Secrets.
package capture

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
)

// Options say which cluster to read.
type Options struct {
	Kubeconfig string // "" for the files that kubectl would read
	Context    string // "" for the current one

	Progress func(resource string, objects int) // may be nil

	after func(time.Duration) <-chan time.Time // replaces time.After in tests
}

// pageSize is that of kubectl get.
const pageSize = "500"

// Take reads a cluster. Its secrets have stand-ins, as those of any dump; Scrub removes all else that the simulation does not need.
func Take(ctx context.Context, o Options) (*lang.Dump, error) {
	name, config, err := o.config()
	if err != nil {
		return nil, err
	}
	fix := "try " + cmdline.Program(name) + " get nodes"
	t := &taker{Options: o, reader: dumpfile.Reader{Name: name}, asked: map[schema.GroupKind]bool{}, stale: map[identity]bool{}}
	if t.client, err = newClient(config); err != nil {
		return nil, fmt.Errorf("the context %s cannot be used: %w; %s", name, printable{err}, fix)
	}
	if o.after != nil {
		t.client.after = o.after
	}
	if err := t.take(ctx); err != nil {
		if statusOf(err).code == http.StatusUnauthorized {
			fix = "log in again, as you do for kubectl"
		}
		return nil, fmt.Errorf("cannot read the cluster of the context %s: %w; %s", name, printable{err}, fix)
	}
	if pods := dumpfile.GapOf(t.gaps, kinds.Pod); pods.Unlisted() && dumpfile.GapOf(t.gaps, kinds.Node).Unlisted() {
		if pods.Refused {
			fix = "sim snapshot --role prints the ClusterRole to ask for"
		}
		return nil, fmt.Errorf("the context %s can list neither nodes nor pods: %s; %s", name, pods.Message, fix)
	}
	return t.dump(name)
}

// taker reads one cluster.
type taker struct {
	Options
	client  *client
	reader  dumpfile.Reader
	objects int
	gaps    []lang.Gap
	stale   map[identity]bool // objects that only an abandoned list had

	asked  map[schema.GroupKind]bool
	owners []schema.GroupVersionKind // the custom kinds that are still to be read
}

type identity struct {
	kind            kinds.Kind
	namespace, name string
}

func (t *taker) dump(context string) (*lang.Dump, error) {
	d, err := t.reader.Dump()
	if err != nil {
		return nil, err
	}
	d.Context = context
	d.Gaps = append(slices.DeleteFunc(d.Gaps, func(g lang.Gap) bool { return dumpfile.GapOf(t.gaps, g.Kind).Unlisted() }), t.gaps...)
	d.Objects = slices.DeleteFunc(d.Objects, func(obj kinds.Object) bool {
		isPartial := dumpfile.GapOf(t.gaps, kinds.Of(obj)).Unlisted() // the first pages would pass for the whole list
		return isPartial || t.stale[identity{kinds.Of(obj), obj.GetNamespace(), obj.GetName()}]
	})
	if t.client.date.After(d.Taken) {
		d.Taken = t.client.date.UTC()
	}
	return d, nil
}

func (t *taker) take(ctx context.Context) error {
	if version, err := t.client.get(ctx, "/version", nil); err == nil {
		if err := t.reader.File("/version", bytes.NewReader(fmt.Appendf(nil, `{"info":%s}`, version))); err != nil {
			return err
		}
	} else if t.isFatal(ctx, err) { // after any other error, the kubelets tell the version
		return err
	}
	for _, r := range builtIn() {
		for r.kind == kinds.Lease && len(t.owners) > 0 {
			owner := t.owners[0]
			t.owners = t.owners[1:]
			if err := t.listCustom(ctx, owner); err != nil {
				return err
			}
		}
		if err := t.list(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// isFatal reports whether all further requests would fail too.
func (t *taker) isFatal(ctx context.Context, err error) bool {
	code := statusOf(err).code
	isUnreachable := !t.client.reached || code == 0 && t.client.inOutage()
	return ctx.Err() != nil || code == http.StatusUnauthorized || isUnreachable
}

// giveUp records that a kind cannot be listed. It returns an error only if the other kinds cannot be listed either.
func (t *taker) giveUp(ctx context.Context, kind kinds.Kind, err error) error {
	if t.isFatal(ctx, err) {
		return fmt.Errorf("list %s: %w", kind.GroupResource(), err)
	}
	refused := statusOf(err).code == http.StatusForbidden
	t.gaps = append(t.gaps, lang.Gap{Kind: kind, Refused: refused, Failed: !refused, Message: printable{err}.Error()})
	return nil
}

// page is what the taker needs of a list.
type page struct {
	Kind     string
	Metadata metav1.ListMeta
	Items    []struct {
		Metadata struct {
			Namespace, Name string
			OwnerReferences []metav1.OwnerReference
		}
	}
}

func (t *taker) list(ctx context.Context, r resource) error {
	const mostExpiries = 3
	at, tokens := path.Join(pathOf(r.version), r.name), map[string]bool{}
	var read []identity
	for next, expiries := "", 0; ; {
		if t.Progress != nil {
			t.Progress(r.name, t.objects)
		}
		data, err := t.client.get(ctx, at, url.Values{"limit": {pageSize}, "continue": {next}})
		// etcd has compacted the list's revision. The server may offer a token for the rest (ListOptions.Continue in
		// k8s.io/apimachinery). Otherwise the list starts again, and the objects read so far may be gone.
		if status := statusOf(err); status.code == http.StatusGone && expiries < mostExpiries {
			if next, expiries = status.resume, expiries+1; next == "" {
				clear(tokens)
				for _, id := range read {
					t.stale[id] = true
				}
			}
			continue
		}
		var p page
		switch {
		case err != nil:
			return t.giveUp(ctx, r.kind, err)
		case json.Unmarshal(data, &p) != nil, p.Items == nil && !strings.HasSuffix(p.Kind, "List"):
			return t.giveUp(ctx, r.kind, errors.New("the response is not a list of objects"))
		case tokens[p.Metadata.Continue]:
			return t.giveUp(ctx, r.kind, errors.New("the server repeats a page of the list"))
		}
		if err := t.reader.File(at, bytes.NewReader(data)); err != nil {
			return err
		}
		for _, item := range p.Items {
			id := identity{r.kind, item.Metadata.Namespace, item.Metadata.Name}
			read = append(read, id)
			delete(t.stale, id)
		}
		t.objects += len(p.Items)
		t.noteOwners(r.kind, &p)
		if next = p.Metadata.Continue; next == "" {
			return nil
		}
		tokens[next] = true
	}
}

// noteOwners notes the custom kinds that control pods and nodes, directly or not.
func (t *taker) noteOwners(of kinds.Kind, p *page) {
	controlled := []kinds.Kind{kinds.Node, kinds.Pod, kinds.StatefulSet, kinds.Deployment, kinds.ReplicaSet, kinds.DaemonSet}
	if !slices.Contains(controlled, of) && !of.Custom() {
		return
	}
	for _, item := range p.Items {
		for _, owner := range item.Metadata.OwnerReferences {
			kind := schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind)
			if !t.asked[kind.GroupKind()] && isCustom(kind) {
				t.owners = append(t.owners, kind)
			}
			t.asked[kind.GroupKind()] = true
		}
	}
}

// isCustom reports whether a definition can have made a kind. Anybody can write a reference, and its text becomes a path.
func isCustom(kind schema.GroupVersionKind) bool {
	isName := len(validation.IsDNS1123Subdomain(kind.Group))+len(validation.IsDNS1035Label(kind.Version)) == 0
	return isName && strings.Contains(kind.Group, ".") && !slices.Contains(kinds.Groups(), kind.Group) && !strings.HasSuffix(kind.Kind, "Secret")
}

// listCustom looks up the resource of a kind, and lists it.
func (t *taker) listCustom(ctx context.Context, of schema.GroupVersionKind) error {
	var served metav1.APIResourceList
	kind := kinds.InGroup(of.Group, of.Kind)
	data, err := t.client.get(ctx, pathOf(of.GroupVersion()), nil)
	if err == nil {
		err = json.Unmarshal(data, &served)
	}
	if statusOf(err).code == http.StatusNotFound {
		return nil // the owner is gone, and its definition too; the references still name it
	} else if err != nil {
		return t.giveUp(ctx, kind, err)
	}
	for _, r := range served.APIResources {
		if r.Kind == of.Kind && !strings.Contains(r.Name, "/") {
			return t.list(ctx, resource{kind, of.GroupVersion(), r.Name})
		}
	}
	return nil
}

func pathOf(version schema.GroupVersion) string {
	if version.Group == "" {
		return "/api/" + version.Version
	}
	return "/apis/" + version.String()
}
