package capture

import (
	"path"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/settings"
)

// reading is what the simulation reads of a pod: the settings of software that has a profile, what init containers wait for, probes and hooks.
type reading struct {
	profiles []*profile.Profile
	scripts  string // the commands and files that stay, which may refer to variables and further files
}

// podSpec removes the commands and variables that nothing reads.
func (s *scrubber) podSpec(t tree) {
	r := s.read(t)
	for _, list := range []string{"initContainers", "containers"} {
		for _, item := range items(t[list]) {
			if c := at(item); c != nil {
				s.container(c, r, list == "initContainers" || len(r.profiles) > 0)
			}
		}
	}
}

func (s *scrubber) container(c tree, r *reading, keepsCommand bool) {
	was := string(marshalled([]any{c["command"], c["args"], c["env"]}))
	isCut := false
	for _, key := range []string{"command", "args"} {
		if c[key] != nil && !keepsCommand {
			c[key], isCut = []any{settings.Hidden}, true
		}
	}
	var env []any
	for _, item := range items(c["env"]) {
		switch v := at(item); {
		case v["valueFrom"] != nil: // it has no value, and the pod depends on its object
			env = append(env, v)
		case r.reads(text(v["name"])):
			env = append(env, v)
		default:
			isCut = true
		}
	}
	if isCut {
		c["env"] = append(env, tree{"name": dumpfile.LeftOutVariable, "value": s.number(was)})
	}
}

// execsOf returns the commands of the probes and hooks of a container.
func execsOf(c tree) (all []tree) {
	for _, handler := range []any{c["startupProbe"], c["readinessProbe"], c["livenessProbe"], at(c, "lifecycle", "postStart"), at(c, "lifecycle", "preStop")} {
		if exec := at(handler, "exec"); exec["command"] != nil {
			all = append(all, exec)
		}
	}
	return all
}

// read returns the reading of a pod, and notes the keys of ConfigMaps that it needs.
func (s *scrubber) read(t tree) *reading {
	var spec corev1.PodSpec
	convert(tree{"containers": t["containers"], "initContainers": t["initContainers"], "volumes": t["volumes"]}, &spec)
	w := &profile.Workload{Name: "any", Namespace: s.namespace, Replicas: 1, Template: &corev1.PodTemplateSpec{Spec: spec}}
	var used []*corev1.ConfigMap
	alike := []any{s.namespace} // pods of one template differ in their tokens and claims
	pod := w.Pod(0)
	pod.Data = func(ref settings.Ref) (map[string]string, bool) {
		if c := s.configMaps[s.namespace+"/"+ref.Name]; c != nil && ref.Kind == "ConfigMap" {
			used, w.Objects, alike = append(used, c), append(w.Objects, c), append(alike, c.Name)
		}
		return nil, false
	}
	pod.Survey()
	for _, c := range slices.Concat(spec.InitContainers, spec.Containers) {
		c.VolumeMounts = nil
		alike = append(alike, c)
	}
	key := string(marshalled(alike))
	if s.readings[key] == nil {
		s.readings[key] = newReading(w, t)
		s.noteNeeded(s.readings[key], &spec, used)
	}
	return s.readings[key]
}

func newReading(w *profile.Workload, t tree) *reading {
	r := &reading{}
	for _, c := range w.Template.Spec.Containers {
		if p := profile.Builtin().Recognise(w, c.Name); p != nil {
			r.profiles = append(r.profiles, p)
		}
	}
	for _, list := range []string{"initContainers", "containers"} {
		for _, item := range items(t[list]) {
			if c := at(item); list == "initContainers" || len(r.profiles) > 0 {
				r.scripts += string(marshalled([]any{c["command"], c["args"], c["env"]}))
			}
			r.scripts += string(marshalled(execsOf(at(item))))
		}
	}
	return r
}

// configFile matches the name of a file that a server or its start script may read.
var configFile = lazy.Regexp(`\.(conf|cnf|cfg|config|ini|properties|ya?ml|toml|hcl|xml|env|sh)$`)

func (s *scrubber) noteNeeded(r *reading, spec *corev1.PodSpec, used []*corev1.ConfigMap) {
	containers := slices.Concat(spec.InitContainers, spec.Containers)
	isRead := func(file string) bool {
		return strings.Contains(r.scripts, "/"+file) || len(r.profiles) > 0 && configFile.MatchString(file) || r.reads(file)
	}
	renamed := map[string]bool{} // the keys that are mounted under the name of such a file
	for _, c := range containers {
		for _, m := range c.VolumeMounts {
			renamed[m.SubPath] = renamed[m.SubPath] || isRead(path.Base(m.MountPath))
		}
	}
	for _, v := range spec.Volumes {
		if v.ConfigMap != nil {
			for _, item := range v.ConfigMap.Items {
				renamed[item.Key] = renamed[item.Key] || renamed[item.Path] || isRead(path.Base(item.Path))
			}
		}
	}
	var files strings.Builder
	for _, c := range used {
		for key, value := range c.Data {
			if renamed[key] || isRead(key) {
				s.needed[configKey{s.namespace, c.Name, key}] = true
				files.WriteString(value + "\n")
			}
		}
	}
	r.scripts += files.String()
	for _, c := range used { // as variables that these files use
		for key := range c.Data {
			if r.reads(key) {
				s.needed[configKey{s.namespace, c.Name, key}] = true
			}
		}
	}
	for _, c := range containers {
		for _, v := range c.Env {
			if v.ValueFrom != nil && v.ValueFrom.ConfigMapKeyRef != nil && r.reads(v.Name) {
				s.needed[configKey{s.namespace, v.ValueFrom.ConfigMapKeyRef.Name, v.ValueFrom.ConfigMapKeyRef.Key}] = true
			}
		}
	}
}

// reads reports whether a script or a profile reads a variable.
func (r *reading) reads(name string) bool {
	isUsed := slices.ContainsFunc([]string{"$", "${", "$("}, func(before string) bool { return strings.Contains(r.scripts, before+name) })
	return isUsed || slices.ContainsFunc(r.profiles, func(p *profile.Profile) bool {
		terms := termsOf()[p]
		for _, from := range p.Config {
			if from.Variables != nil && strings.HasPrefix(name, *from.Variables) && terms[plain(name[len(*from.Variables):])] {
				return true
			}
		}
		return terms[plain(name)] || slices.ContainsFunc(p.Recognise.Variables, func(pattern string) bool {
			matches, _ := path.Match(pattern, name)
			return matches
		})
	})
}

// termsOf has the terms in each profile. Conditions and scripts can name a setting anywhere in it.
var termsOf = sync.OnceValue(func() map[*profile.Profile]map[string]bool {
	all := map[*profile.Profile]map[string]bool{}
	for _, p := range profile.Builtin().All() {
		whole, err := yaml.Marshal(p)
		if err != nil {
			panic(err) // it was read from YAML
		}
		all[p] = map[string]bool{}
		for _, term := range term.FindAllString(strings.ReplaceAll(string(whole), `\n`, " "), -1) {
			all[p][plain(term)] = true
		}
	}
	return all
})

var (
	term       = lazy.Regexp(`\w[\w.-]*`)
	separators = strings.NewReplacer("_", "", ".", "", "-", "")
)

// plain returns a name such that a variable equals its setting.
func plain(name string) string { return separators.Replace(strings.ToLower(name)) }
