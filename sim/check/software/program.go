// Package software has what the rules take from a profile without reading a server's settings, and the words for what drills do to members.
package software

import (
	"crypto/sha256"
	"path"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// Program is a software, as far as that does not depend on its settings.
type Program struct {
	profile.Traits
	Profile *profile.Profile
	Name    string
	Lag     *Lag   // nil if each write is safe when it is acknowledged
	Kind    Kind   // of its last mode
	Data    string // where it usually keeps its data
	Port    int32  // at which it usually serves clients; 0 is unknown
}

// Lag is how long it takes until an acknowledged write is safe.
type Lag = profile.Lag

var programs sync.Map // by their profiles

// From returns the program of a profile; nil for nil.
func From(p *profile.Profile) *Program {
	if p == nil {
		return nil
	}
	if known, is := programs.Load(p); is {
		return known.(*Program)
	}
	program := &Program{Traits: p.Traits, Profile: p, Name: p.Name, Kind: Alone}
	if p.Traits.Lag.Within > 0 {
		program.Lag = &p.Traits.Lag
	}
	if len(p.Modes) > 0 {
		program.Kind = KindOf(&p.Modes[len(p.Modes)-1])
	}
	program.Port, program.Data = int32(profile.Usual(p, fact.Port)), profile.Usual(p, fact.DataDir)
	known, _ := programs.LoadOrStore(p, program)
	return known.(*Program)
}

// alone is a workload with nothing but a container.
func alone(c *corev1.Container) *profile.Workload {
	return &profile.Workload{Name: "pod", Replicas: 1, Template: &corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{*c}}}}
}

// recognised has the programs of containers that were asked for. Most rules ask for the same few.
var recognised sync.Map

// Of recognises what a container runs by the built-in profiles, without the objects around it; nil is something unknown.
func Of(c *corev1.Container) *Program {
	key := slices.Concat([]string{c.Image}, c.Command, []string{""}, c.Args)
	for _, v := range c.Env {
		key = append(key, v.Name, v.Value)
	}
	sum := sha256.Sum256([]byte(strings.Join(key, "\x00")))
	known, is := recognised.Load(sum)
	if !is {
		known, _ = recognised.LoadOrStore(sum, From(profile.Builtin().Recognise(alone(c), c.Name)))
	}
	return known.(*Program)
}

// RunsIn reports whether a container with an image of the program runs its server, and not another program of the image, such as a client.
func (p *Program) RunsIn(c *corev1.Container) bool {
	config := p.Profile.Read(alone(c), c.Name).Config()
	if config.Named {
		return true
	}
	another := func(word string) bool { // one of its programs without the server's arguments, or a tool that is named after it
		return strings.HasPrefix(word, imageref.Parse(c.Image).Name+"-") ||
			slices.ContainsFunc(p.Profile.Recognise.Commands, func(line string) bool { return strings.HasPrefix(line, word+" ") })
	}
	return slices.ContainsFunc(config.Way.Commands, func(run settings.Command) bool {
		return !run.Builtin && imageScript.MatchString(run.Words[0]) && (len(run.Words) == 1 || !another(run.Words[1]))
	})
}

// imageScript matches the scripts with which images start their servers.
var imageScript = lazy.Regexp(`entrypoint|/(?:run|start)[\w-]*(?:\.sh)?$`)

// Called is the name of the program under which people know the image.
func (p *Program) Called(image string) string {
	for _, fork := range p.Forks {
		if fork.Image == imageref.Parse(image).Name {
			return fork.Name
		}
	}
	return p.Name
}

// Gap says what is left out of a container that runs a file, if that is a known program and no script that the manifests lack; else "".
func Gap(file string) string {
	if file == "" || Of(&corev1.Container{Command: []string{file}}) == nil {
		return ""
	}
	return "its " + path.Base(file) + " commands are not simulated"
}

// nameOf takes an image's name apart: its last part, its last two, and the tag.
func nameOf(image string) (last, two, tag string) {
	name, _, _ := strings.Cut(image, "@")
	if colon := strings.LastIndex(name, ":"); colon > strings.LastIndex(name, "/") {
		name, tag = name[:colon], name[colon+1:]
	}
	last = path.Base(name)
	return last, path.Join(path.Base(path.Dir(name)), last), tag
}

// Official reports whether an image is the one that Docker Hub has without an author: others keep their data elsewhere.
func Official(image string) bool {
	image = onHub(image)
	return !strings.Contains(image, "/") && !placeholder.MatchString(image) || strings.HasPrefix(image, "docker.elastic.co/elasticsearch/")
}

// placeholder finds names that no official image has. Kustomize puts another image in their place, or it is one that somebody built.
var placeholder = lazy.Regexp(`^(?:postgresql|mongodb|kafka|etcd|minio|cockroachdb|cockroach|clickhouse-server|clickhouse-keeper|opensearch|keycloak|prometheus|grafana|loki|redpanda|scylladb|scylla)(?::|@|$)`)

// hyphenated are the official images with a hyphen in their names (docker-library/official-images: library).
var hyphenated = lazy.Regexp(`^(?:api-firewall|buildpack-deps|eclipse-.*|express-gateway|hello-world|ibm-semeru-runtimes|mongo-express|nats-streaming|open-liberty|php-zendserver|r-base|rakudo-star|websphere-liberty)$`)

// Replaced reports whether an image without an author and a version is no official one: Kustomize puts another in its place, with its version, or somebody built it.
func Replaced(image string) bool {
	return !strings.Contains(image, "/") && (placeholder.MatchString(image) || strings.Contains(image, "-") && !hyphenated.MatchString(image))
}

// mirrors have the official images of Docker Hub under the same names (https://docs.cloud.google.com/artifact-registry/docs/pull-cached-dockerhub-images,
// https://gallery.ecr.aws/docker).
var mirrors = []string{"index.docker.io/", "registry-1.docker.io/", "docker.io/", "mirror.gcr.io/", "public.ecr.aws/docker/"}

// onHub is the name of an image at Docker Hub, whatever mirror it is pulled from.
func onHub(image string) string {
	for _, mirror := range mirrors {
		image = strings.TrimPrefix(image, mirror)
	}
	return strings.TrimPrefix(image, "library/")
}

// Stores reports whether the program is a database, a queue or a store of objects that keeps something.
func (p *Program) Stores() bool { return !p.Kind.Stateless && !p.Application }

// DeclaresVolume reports whether a container's image is known to mount a directory of its own where it keeps its data.
func DeclaresVolume(c *corev1.Container) bool {
	p := Of(c)
	return p != nil && len(profile.Value(p.Profile.Read(alone(c), c.Name), fact.ImageVolumes)) > 0
}

// Around reports whether a volume that is mounted at a path holds a directory, or a part of what is in it.
func Around(mount, dir string) bool { return profile.Within(dir, mount) || profile.Within(mount, dir) }
