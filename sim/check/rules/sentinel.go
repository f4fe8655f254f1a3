package rules

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// sentinelFile finds the file with which Redis Sentinel is started.
var sentinelFile = lazy.Regexp(`(?:redis|valkey)-(?:sentinel|server)\s+["']?(/[^\s"';&|]+)`)

// sentinel is a container that runs Redis Sentinel.
type sentinel struct {
	*corev1.Container
	in   scenarios.Manifest
	pods *Set   // it is in these
	told string // in small letters
}

// sentinels are those that are to watch a set of Redis: they run in its pods, or are told its name.
func (m *Manifests) sentinels(s *Set) (all []sentinel) {
	if program := ProgramOf(MainContainer(s)); program == nil || program.Name != software.Redis {
		return nil
	}
	for _, o := range m.Objects {
		switch o.Object.(type) {
		case *appsv1.StatefulSet, *appsv1.Deployment:
		default:
			continue
		}
		if o.Object.GetNamespace() != s.Namespace {
			continue
		}
		pods := &Set{StatefulSet: &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Template: *templateOf(o.Object)}}}
		pods.Namespace = s.Namespace
		for i := range pods.Spec.Template.Spec.Containers {
			c := &pods.Spec.Template.Spec.Containers[i]
			if program := ProgramOf(c); program == nil || program.Name != "Redis Sentinel" {
				continue
			}
			told := m.given(pods, []corev1.Container{*c})
			if own := o.Object == scenarios.Object(s.StatefulSet); own || strings.Contains(told, s.Name) {
				all = append(all, sentinel{c, o, pods, told})
			}
		}
	}
	return all
}

// blind finds Redis Sentinels that are to watch a set, and end as soon as they start: nobody then elects a new primary. It is nil if there are none.
func (m *Manifests) blind(s *Set) []Spot {
	for _, one := range m.sentinels(s) {
		found := ends(&one.pods.Spec.Template, one.Container, one.told)
		if strings.Contains(one.told, "sentinel monitor ") && !strings.Contains(m.said(one.pods), "auth-pass") && software.WantsPassword(m.said(s)) { // redis/redis: src/sentinel.c, sentinelPingReplyCallback
			if found.What == "" {
				found.Why = "Sentinel considers every member down, so it cannot promote any of them."
			} else {
				found.What += "; and "
			}
			found.What += fmt.Sprintf("%s does not have the password of %s: add \"sentinel auth-pass\" below \"sentinel monitor\"", one.Name, s.Name)
		}
		if found.What == "" {
			continue
		}
		found.Path, found.In = PodSpec, one.in
		found.Object = one.in.Object.GetObjectKind().GroupVersionKind().Kind + " " + trace.Name(one.in.Object.GetNamespace(), one.in.Object.GetName())
		if found.YAML == "" {
			m.pointTo(&found, &one)
		}
		return []Spot{found}
	}
	return nil
}

// pointTo names the place at which a Sentinel is told what to watch, as far as that is known: a script, or a key of a ConfigMap.
func (m *Manifests) pointTo(found *Spot, one *sentinel) {
	says := func(text string) bool { return strings.Contains(software.Uncommented(text), "sentinel monitor ") }
	pod := &one.pods.Spec.Template.Spec
	readers := slices.Concat(pod.InitContainers, []corev1.Container{*one.Container})
	for _, o := range m.Objects {
		config, is := o.Object.(*corev1.ConfigMap)
		if !is || config.Namespace != one.pods.Namespace {
			continue
		}
		for _, key := range slices.Sorted(maps.Keys(config.Data)) {
			if _, has := given(pod, readers, &settings{name: config.Name}, key); has && says(config.Data[key]) {
				found.Path, found.Object, found.In = "data["+key+"]", "ConfigMap "+trace.Name(config.Namespace, config.Name), o
				return
			}
		}
	}
	for i, c := range readers {
		path := fmt.Sprintf("%s.initContainers[%d]", PodSpec, i)
		if i == len(pod.InitContainers) {
			path = fmt.Sprintf("%s.containers[%d]", PodSpec, slices.IndexFunc(pod.Containers, func(is corev1.Container) bool { return is.Name == c.Name }))
		}
		if at := slices.IndexFunc(c.Command, says); at >= 0 {
			found.Path = fmt.Sprintf("%s.command[%d]", path, at)
			return
		}
		if at := slices.IndexFunc(c.Args, says); at >= 0 {
			found.Path = fmt.Sprintf("%s.args[%d]", path, at)
			return
		}
	}
}

// ends is why a Sentinel ends as soon as it starts, and what helps (redis/redis: src/sentinel.c, sentinelCheckConfigFile). Volumes of ConfigMaps and Secrets are read-only.
func ends(template *corev1.PodTemplateSpec, c *corev1.Container, told string) (found Spot) {
	var says []string
	if file := sentinelFile.FindStringSubmatch(strings.Join(slices.Concat(c.Command, c.Args), " ")); file != nil {
		for _, mount := range c.VolumeMounts {
			at := slices.IndexFunc(template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
			if at < 0 || !strings.HasPrefix(file[1]+"/", strings.TrimSuffix(mount.MountPath, "/")+"/") {
				continue
			}
			if v := template.Spec.Volumes[at]; v.ConfigMap == nil && v.Secret == nil && v.Projected == nil {
				continue
			}
			says = append(says, fmt.Sprintf("%s has to write to %s, which is in a read-only volume", c.Name, file[1]))
			if mount.SubPath == "" {
				found.YAML, found.Into = copied(c, mount, file[1]), PodSpec
			} else {
				says[0] += ": have an init container copy it to an emptyDir"
			}
			break
		}
	}
	scripts := startedWith(slices.Concat(template.Spec.InitContainers, []corev1.Container{*c}))
	if name := software.Unnamed(c.Image, told); name != "" && !regexp.MustCompile(`\bs[/|#,@]`+regexp.QuoteMeta(name)).MatchString(scripts) { // sed replaces it otherwise
		says = append(says, fmt.Sprintf("%s does not resolve the name %s: add \"sentinel resolve-hostnames yes\" above \"sentinel monitor\"", c.Name, name))
	}
	found.What = strings.Join(says, "; and ")
	return found
}

// copied are the fields of a pod with which a container gets a copy of its configuration to which it can write, as YAML.
func copied(c *corev1.Container, mount corev1.VolumeMount, file string) string {
	return fmt.Sprintf(`initContainers:
  - name: copy-conf
    image: %s
    command: [cp, %s, /copy/]
    volumeMounts: [{name: %s, mountPath: %s}, {name: conf-copy, mountPath: /copy}]
%s
volumes:
  - {name: conf-copy, emptyDir: {}}`, c.Image, file, mount.Name, mount.MountPath, mountedIn(c, "conf-copy", mount.MountPath))
}

// sentinelEnds finds them, and those that may end so.
func sentinelEnds(s *subject) []Spot {
	if found := s.Manifests.blind(s.Set); found != nil {
		return found
	}
	return s.askedOnce()
}

var (
	// askedFor finds the variable with the address of the primary in the file that a script writes for Redis Sentinel.
	askedFor = lazy.Regexp(`\bsentinel monitor +\S+ +["']?\$\{?([a-z_][a-z0-9_]*)\}?["']? `)
	// patience finds what a script does that goes on asking, or fails, so the kubelet runs it again.
	patience = lazy.Regexp(`\b(?:while|until)\b|\bexit +[1-9]|\bset +-[a-z]*e`)
)

// askedOnce finds an init container that asks only once which Redis is the primary, and writes the file of Redis Sentinel with what it was told, be it nothing. A container that ends
// starts again without the init containers (https://kubernetes.io/docs/concepts/workloads/pods/init-containers/).
func (s *subject) askedOnce() []Spot {
	pod := &s.Spec.Template.Spec
	at := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool {
		program := ProgramOf(&c)
		return program != nil && program.Name == "Redis Sentinel"
	})
	for i, c := range pod.InitContainers {
		script := startedWith([]corev1.Container{c})
		variable := askedFor.FindStringSubmatch(script)
		if at < 0 || variable == nil || patience.MatchString(script) {
			continue
		}
		name := `\b` + regexp.QuoteMeta(variable[1]) + `=["']?`
		if !regexp.MustCompile(name+"(?:\\$\\(|`)[^\n]*-cli\\b").MatchString(script) || regexp.MustCompile(name+`(?:[a-z0-9]|\$[a-z{])`).MatchString(script) { // or it has another address
			continue
		}
		return []Spot{{Path: fmt.Sprintf("%s.initContainers[%d]", PodSpec, i), Severity: Should,
			What: fmt.Sprintf("the init container %s asks only once which Redis is the primary: if none answers, \"sentinel monitor\" has no address (fix: retry until one does)", c.Name),
			Why:  fmt.Sprintf("This happens when all pods start at the same time, as after a power failure. %s then exits on every start until someone deletes the pod: the init container does not run again.", pod.Containers[at].Name)}}
	}
	return nil
}
