package apiserver

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	utilnet "k8s.io/apimachinery/pkg/util/net"

	"statefulsim/conformance/apiserver/upstream"
	"statefulsim/controller/api"
	"statefulsim/controller/api/customresource"
	"statefulsim/controller/store"
)

// pair is the two servers. Upstream gets our objects before every request, so that one difference causes no others.
type pair struct {
	ours   *store.Store
	theirs *upstream.Server
	texts  map[store.Object]string // the JSON of objects, which never change
}

// state is what both servers hold before a request.
type state struct {
	revision int64
	objects  []upstream.Stored
}

func (s *state) mentions(word string) bool {
	return slices.ContainsFunc(s.objects, func(obj upstream.Stored) bool { return strings.Contains(obj.JSON, word) })
}

// addonDefinitions returns the files that define the custom kinds for which the simulator has Go types.
func addonDefinitions() []string {
	snapshots, velero := upstream.ModuleDir("github.com/kubernetes-csi/external-snapshotter/client/v8"), upstream.ModuleDir("github.com/vmware-tanzu/velero")
	return append(must(filepath.Glob(snapshots+"/config/crd/*_*.yaml")), must(filepath.Glob(velero+"/config/crd/v1/bases/*.yaml"))...)
}

func newPair() *pair {
	p := &pair{ours: store.New(), theirs: upstream.New(), texts: map[store.Object]string{}}
	p.ours.Compile = customresource.Compile
	for _, file := range addonDefinitions() {
		p.theirs.Define(file)
	}
	return p
}

func (p *pair) state() *state {
	s := &state{revision: p.ours.At(time.Now(), nil).Revision()}
	for _, r := range api.Resources(p.ours.View()) {
		if r.GVK.Group == "events.k8s.io" || r.GVK.GroupVersion().String() == "autoscaling/v1" { // another resource has the same objects
			continue
		}
		for obj := range p.ours.View().Objects(r.Kind) {
			if p.texts[obj] == "" {
				p.texts[obj] = string(text(merged(tree{"apiVersion": r.GVK.GroupVersion().String(), "kind": r.GVK.Kind}, asTree(obj))))
			}
			s.objects = append(s.objects, upstream.Stored{Resource: r.GroupResource(), Namespace: obj.GetNamespace(), Name: obj.GetName(), JSON: p.texts[obj]})
		}
	}
	return s
}

func asTree(obj any) (result tree) {
	check(json.Unmarshal(text(obj), &result))
	return result
}

// compare sends a request to both servers. It returns their replies, and how these differ.
func (p *pair) compare(req api.Request) (ours, theirs *reply, found []difference) {
	before := p.state()
	p.theirs.Load(before.revision, before.objects)
	ours, theirs = followed(p.askOurs, req), followed(p.askTheirs, req)
	return ours, theirs, differences("", normal(ours, before), normal(theirs, before))
}

// followed sends a request. After a list it asks for the further pages, and after a write that succeeded it reads what is stored.
func followed(ask func(api.Request) *reply, req api.Request) *reply {
	r := ask(req)
	address := must(url.Parse(req.Path))
	if token, _ := at(r.Body, "metadata", "continue").(string); token != "" && r.Code == http.StatusOK {
		query := address.Query()
		query.Set("continue", token)
		req.Path = address.Path + "?" + query.Encode()
		r.Then = followed(ask, req)
	}
	if req.Method != http.MethodGet && r.Code < http.StatusMultipleChoices {
		path := subresourcePath.ReplaceAllString(address.Path, "")
		if name, is := at(r.Body, "metadata", "name").(string); is && req.Method == http.MethodPost && path == address.Path {
			path += "/" + name
		}
		r.Then = ask(api.Request{Method: http.MethodGet, Path: path})
	}
	return r
}

var subresourcePath = regexp.MustCompile(`/(status|scale|eviction|binding|token|finalize|resize|ephemeralcontainers)$`)

// askOurs calls package api as sim/serve does. No world runs, so that no controller changes the objects.
func (p *pair) askOurs(req api.Request) *reply {
	answer, format := p.answer(req)
	code, body := format.Render(answer, time.Now())
	got := &reply{Code: code, Warnings: answer.Warnings, RetryAfter: answer.RetryAfter}
	got.Type, got.Body = decoded(format.ContentType(), body)
	return got
}

func (p *pair) answer(req api.Request) (api.Answer, api.Format) {
	client := p.ours.At(time.Now(), nil)
	target, err := api.Parse(client.View(), req.Path)
	if err == nil {
		_, err = target.Verb(req.Method)
	}
	if err != nil {
		return api.Failure(err), api.Format{}
	}
	format, err := api.Negotiate(target, req)
	switch {
	case err != nil:
		return api.Failure(err), format
	case req.Method == http.MethodGet:
		return api.Read(api.State{View: client.View(), Revision: client.Revision(), Now: client.Now}, target), format
	}
	return api.Do(client, api.Recordable(req)), format
}

func (p *pair) askTheirs(req api.Request) *reply {
	return ask(p.theirs, "http://upstream.invalid", req)
}

// ask sends a request to a handler in this process.
func ask(server http.RoundTripper, address string, req api.Request) *reply {
	r := must(http.NewRequest(req.Method, address+req.Path, bytes.NewReader(req.Body)))
	r.Header = http.Header{"User-Agent": {req.Agent}, "Content-Type": {req.Type}, "Accept": {req.Accept}}
	w := must(server.RoundTrip(r))
	defer w.Body.Close()
	got := &reply{Code: w.StatusCode}
	got.Type, got.Body = decoded(w.Header.Get("Content-Type"), must(io.ReadAll(w.Body)))
	got.RetryAfter, _ = strconv.Atoi(w.Header.Get("Retry-After"))
	warnings, _ := utilnet.ParseWarningHeaders(w.Header.Values("Warning"))
	for _, warning := range warnings {
		got.Warnings = append(got.Warnings, warning.Text)
	}
	return got
}

// find returns our object at a path, or nil.
func (p *pair) find(path string) tree {
	if r := p.askOurs(api.Request{Method: http.MethodGet, Path: path}); r.Code == http.StatusOK {
		return r.Body.(tree)
	}
	return nil
}
