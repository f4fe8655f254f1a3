// Package capture reads a real cluster through its API server, and makes of it a snapshot that can be given away.
//
// It sends nothing but GET requests, and never asks for Secrets.
package capture

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/dumpfile"
	"statefulsim/scenarios/lang"
)

// Options say which cluster to read.
type Options struct {
	Kubeconfig string // "" for the files that kubectl would read
	Context    string // "" for the current one

	Progress func(resource string, objects int) // may be nil
}

// pageSize is that of kubectl get.
const pageSize = "500"

// Take reads a cluster. Its secrets have stand-ins, as those of any dump; Scrub removes all else that the simulation does not need.
func Take(ctx context.Context, o Options) (*lang.Dump, error) {
	name, config, err := o.config()
	if err != nil {
		return nil, err
	}
	t := &taker{Options: o, reader: dumpfile.Reader{Name: name}, asked: map[schema.GroupKind]bool{}}
	if err := t.connect(config); err != nil {
		return nil, fmt.Errorf("the context %s cannot be used: %w; try kubectl --context %[1]s get nodes", name, err)
	}
	if err := t.take(ctx); err != nil {
		fix := "try kubectl --context " + name + " get nodes"
		if apierrors.IsUnauthorized(err) {
			fix = "log in again, as you do for kubectl"
		}
		return nil, fmt.Errorf("cannot read the cluster of the context %s: %w; %s", name, err, fix)
	}
	if t.isRefused(kinds.Node) && t.isRefused(kinds.Pod) {
		return nil, fmt.Errorf("the user of the context %s may list neither nodes nor pods; sim snapshot --role prints the ClusterRole to ask for", name)
	}
	d, err := t.reader.Dump()
	if err != nil {
		return nil, err
	}
	d.Context = name
	d.Gaps = append(slices.DeleteFunc(d.Gaps, func(g lang.Gap) bool { return t.isRefused(g.Kind) }), t.refused...)
	if t.date.After(d.Taken) {
		d.Taken = t.date.UTC()
	}
	return d, nil
}

// config returns the name of the context, and how to reach its cluster. Unlike kubectl, it never falls back to a default address or to the
// cluster in which it runs.
func (o Options) config() (string, *rest.Config, error) {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath, rules.MigrationRules, rules.WarnIfAllMissing = o.Kubeconfig, nil, false // a migration would write a file
	all, err := rules.Load()
	if err != nil {
		return "", nil, fmt.Errorf("cannot read the kubeconfig: %w", err)
	}
	name, known := cmp.Or(o.Context, all.CurrentContext), slices.Sorted(maps.Keys(all.Contexts))
	switch c := all.Contexts[name]; {
	case len(known) == 0:
		return "", nil, errors.New("there is no kubeconfig with a context; set KUBECONFIG, or use a dump with --from")
	case name == "":
		return "", nil, fmt.Errorf("the kubeconfig has no current context; use --context with %s", words.OneOf(known))
	case c == nil:
		return "", nil, fmt.Errorf("the kubeconfig has no context %s: %s", words.Quoted(name), words.DidYouMean(name, known))
	case all.Clusters[c.Cluster] == nil || all.Clusters[c.Cluster].Server == "":
		return "", nil, fmt.Errorf("the context %s names no server; kubectl config view shows it", words.Quoted(name))
	}
	config, err := clientcmd.NewNonInteractiveClientConfig(*all, name, &clientcmd.ConfigOverrides{}, nil).ClientConfig()
	if err != nil {
		return "", nil, fmt.Errorf("the context %s cannot be used: %w", words.Quoted(name), err)
	}
	return name, config, nil
}

// taker reads one cluster.
type taker struct {
	Options
	client  *rest.RESTClient
	reader  dumpfile.Reader
	objects int
	refused []lang.Gap
	date    time.Time // of the latest answer, by the server's clock

	asked  map[schema.GroupKind]bool
	owners []schema.GroupVersionKind // the custom kinds that are still to be read
}

func (t *taker) connect(config *rest.Config) (err error) {
	config.UserAgent, config.WarningHandler = "sim-snapshot", rest.NoWarnings{}
	config.QPS, config.Timeout = -1, 2*time.Minute // it sends one request at a time
	config.NegotiatedSerializer = serializer.NewCodecFactory(statusScheme()).WithoutConversion()
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return dated{next, t} })
	t.client, err = rest.UnversionedRESTClientFor(config)
	return err
}

// statusScheme has the type of the API server's errors.
func statusScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, schema.GroupVersion{Version: "v1"})
	return scheme
}

// dated notes the server's time, on which the ages of all objects depend.
type dated struct {
	next http.RoundTripper
	of   *taker
}

func (d dated) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := d.next.RoundTrip(request)
	if err == nil {
		d.of.date, _ = http.ParseTime(response.Header.Get("Date")) // without one, the objects tell the time
	}
	return response, err
}

// get is the only function that sends a request.
func (t *taker) get(ctx context.Context, at string, parameters ...string) ([]byte, error) {
	request := t.client.Get().AbsPath(at).SetHeader("Accept", "application/json")
	for pair := range slices.Chunk(parameters, 2) {
		request.Param(pair[0], pair[1])
	}
	return request.DoRaw(ctx)
}

func (t *taker) take(ctx context.Context) error {
	version, err := t.get(ctx, "/version")
	if err == nil {
		err = t.reader.File("/version", bytes.NewReader(fmt.Appendf(nil, `{"info":%s}`, version)))
	}
	if err != nil && !apierrors.IsForbidden(err) && !apierrors.IsNotFound(err) { // then the kubelets tell it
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

// page is what the taker needs of a list.
type page struct {
	Metadata metav1.ListMeta
	Items    []struct {
		Metadata struct{ OwnerReferences []metav1.OwnerReference }
	}
}

func (t *taker) list(ctx context.Context, r resource) error {
	for next, restarts := "", 0; ; {
		if t.Progress != nil {
			t.Progress(r.name, t.objects)
		}
		at := path.Join(pathOf(r.version), r.name)
		data, err := t.get(ctx, at, "limit", pageSize, "continue", next)
		switch {
		case apierrors.IsForbidden(err):
			t.refused = append(t.refused, lang.Gap{Kind: r.kind, Refused: true})
			return nil
		case apierrors.IsNotFound(err): // this version of Kubernetes lacks it
			return nil
		case (apierrors.IsGone(err) || apierrors.IsResourceExpired(err)) && restarts < 2: // etcd has compacted the list's revision
			next, restarts = "", restarts+1
			continue
		case err != nil:
			return fmt.Errorf("list %s: %w", r.name, err)
		}
		var p page
		if json.Unmarshal(data, &p) != nil {
			return fmt.Errorf("list %s: the answer is not that of an API server", r.name)
		}
		if err := t.reader.File(at, bytes.NewReader(data)); err != nil {
			return err
		}
		t.objects += len(p.Items)
		t.noteOwners(r.kind, &p)
		if p.Metadata.Continue == "" || p.Metadata.Continue == next {
			return nil
		}
		next = p.Metadata.Continue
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
	if data, err := t.get(ctx, pathOf(of.GroupVersion())); err != nil || json.Unmarshal(data, &served) != nil {
		return ctx.Err() // the owner may be gone, and its definition too; the references still name it
	}
	for _, r := range served.APIResources {
		if r.Kind == of.Kind && !strings.Contains(r.Name, "/") {
			return t.list(ctx, resource{kinds.InGroup(of.Group, of.Kind), of.GroupVersion(), r.Name})
		}
	}
	return nil
}

func (t *taker) isRefused(kind kinds.Kind) bool {
	return slices.Contains(t.refused, lang.Gap{Kind: kind, Refused: true})
}

func pathOf(version schema.GroupVersion) string {
	if version.Group == "" {
		return "/api/" + version.Version
	}
	return "/apis/" + version.String()
}
