package cluster

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/settings"
	"statefulsim/scenarios/software/waits"
	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/internal/workload"
)

// profiles has the ids of the profiles of kinds, presets and releases, where they differ from their names.
var profiles = map[string]string{
	"galera": "mariadb-galera", "group-replication": "mysql", "mongo": "mongodb", "sentinel": "redis", "redis-cluster": "redis",
	"postgres": "postgresql", "zab": "zookeeper", "gossip": "alertmanager", "ring": "cassandra", lang.Scylla: "scylladb",
}

// anySoftware is how a server without a profile is taken to get its settings.
var anySoftware = &profile.Profile{Config: []settings.Source{{Variables: new("")}, {Flags: "long"}}}

// Settings implements workload.Container.
func (s *seat) Settings() *workload.Settings {
	if s.settings == nil {
		name := cmp.Or(s.self.Options.Preset, s.self.Options.Kind)
		s.settings = s.p.Sandbox.settings(s.p.Container, cmp.Or(profiles[name], name))
	}
	return s.settings
}

// settings returns those of a software in a container of the pod.
func (s *Sandbox) settings(container, software string) *workload.Settings {
	set, ordinal := identity.OfName(s.Pod.Name)
	w := workloadOf(cmp.Or(set, s.Pod.Name), &s.Pod.Spec, s.surroundings())
	w.Template.Labels, w.Template.Annotations = s.Pod.Labels, s.Pod.Annotations
	if s.owner != nil {
		w.First = identity.Start(s.owner)
	}
	return templateOf(w).read(max(ordinal, 0), container, software)
}

// configured returns the settings of a database that its image shows, whatever kind of process stands for it.
func (s *Sandbox) configured(container string) *workload.Settings {
	name := release.Of(s.spec(container).Image).Name
	return s.settings(container, cmp.Or(profiles[name], name))
}

// dataDir returns the directory that a container of any software is given for its data, as with --data-dir or ETCD_DATA_DIR; "" if none.
func (p *Process) dataDir() (dir string) {
	if p.givenDir != nil {
		return *p.givenDir
	}
	p.givenDir = &dir
	for _, e := range p.Sandbox.settings(p.Container, "").Entries() {
		if strings.HasSuffix(e.Key, "data.dir") || strings.HasSuffix(e.Key, "datadir") {
			dir = e.Value
		}
	}
	return dir
}

// workloadOf returns a pod with all that the reader of settings looks at.
func workloadOf(name string, spec *corev1.PodSpec, around waits.Surroundings) profile.Workload {
	read := corev1.PodSpec{InitContainers: spec.InitContainers, Containers: spec.Containers, Volumes: spec.Volumes, SetHostnameAsFQDN: spec.SetHostnameAsFQDN}
	return profile.Workload{Name: name, Namespace: around.Namespace, Service: spec.Subdomain, Replicas: 1, Objects: objectsOf(spec, around),
		Template: &corev1.PodTemplateSpec{Spec: read}}
}

// byImage returns the server in a container whose image a built-in profile knows by its name, or nil.
func byImage(w *profile.Workload, container string) *profile.Server {
	if p := profile.ForImage(w.Pod(0).Container(container).Image).Recognise(w, container); p != nil {
		return p.Read(w, container)
	}
	return nil
}

// SoftwareIn returns the id of the built-in profile of what a container runs, or "".
func SoftwareIn(c *corev1.Container) string {
	w := workloadOf("pod", &corev1.PodSpec{Containers: []corev1.Container{*c}}, waits.Surroundings{})
	for _, among := range []*profile.Catalogue{profile.ForImage(c.Image), profile.Builtin()} {
		if p := among.Recognise(&w, c.Name); p != nil {
			return p.ID
		}
	}
	return ""
}

// objectsOf returns the ConfigMaps and Secrets that a pod uses. A value that is only assumed to exist is hidden.
func objectsOf(spec *corev1.PodSpec, around waits.Surroundings) (all []metav1.Object) {
	var refs []settings.Ref
	pod := settings.Pod{Spec: spec, Data: func(ref settings.Ref) (map[string]string, bool) {
		if !slices.Contains(refs, ref) {
			refs = append(refs, ref)
		}
		return nil, false
	}}
	pod.Survey()
	for _, ref := range refs {
		of, meta := around.ConfigMap, metav1.ObjectMeta{Name: ref.Name, Namespace: around.Namespace}
		if ref.Kind == "Secret" {
			of = around.Secret
		}
		if of == nil {
			continue
		}
		data := maps.Clone(of(ref.Name))
		for key, value := range data {
			if value == scenarios.AssumedValue {
				data[key] = settings.Hidden
			}
		}
		switch {
		case data == nil:
		case ref.Kind == "Secret":
			all = append(all, &corev1.Secret{ObjectMeta: meta, StringData: data})
		default:
			all = append(all, &corev1.ConfigMap{ObjectMeta: meta, Data: data})
		}
	}
	return all
}

// template is a pod with all that it can read, and the servers that were read from it.
type template struct {
	workload profile.Workload
	servers  map[server]*workload.Settings
	homes    map[string]dataHome // by container
}

type server struct {
	ordinal             int
	container, software string
}

// templates are those of earlier starts, in any run: a check starts the same pods thousands of times.
var templates struct {
	sync.Mutex
	known map[[sha256.Size]byte]*template
}

func templateOf(w profile.Workload) *template {
	text, err := json.Marshal(w)
	if err != nil {
		panic(err) // all of it is plain data
	}
	key := sha256.Sum256(text)
	templates.Lock()
	defer templates.Unlock()
	if templates.known == nil || len(templates.known) >= 256 {
		templates.known = map[[sha256.Size]byte]*template{}
	}
	if templates.known[key] == nil {
		templates.known[key] = &template{w, map[server]*workload.Settings{}, map[string]dataHome{}}
	}
	return templates.known[key]
}

func (t *template) read(ordinal int, container, software string) *workload.Settings {
	key := server{ordinal, container, software}
	if t.servers[key] == nil {
		one := t.workload
		one.First = ordinal
		pod := cmp.Or(profile.Builtin().Get(software), anySoftware).Read(&one, container).Pods[0]
		t.servers[key] = &workload.Settings{Ways: pod.Configs, Pod: pod.Pod, Container: container, Software: software,
			First: t.workload.First, Ordinal: ordinal, Read: t.read}
	}
	return t.servers[key]
}
