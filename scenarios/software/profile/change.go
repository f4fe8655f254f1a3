package profile

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
	"statefulsim/scenarios/software/shell"
)

// The keys of a fix are those of the configuration, unless they begin with one of these.
const (
	ofVariable = "$"                 // a variable of the container
	ofPod      = "spec."             // a field of the pod's spec
	ofMount    = "/"                 // the path of a mount, which moves
	ofCommand  = "container.command" // whose words become arguments, so that the image's entrypoint runs
)

// Change is an edit of the manifests: of a server's pod template, or of one ConfigMap.
type Change struct {
	Command, Args []string          // the container's new ones; nil leaves them
	Env           map[string]string // an empty value removes the variable
	Pod           map[string]string // fields of the spec, as YAML
	Mounts        map[string]string // new paths, by the present ones

	ConfigMap string
	Data      map[string]string // the new texts of its keys
	Lines     []Line            // how they differ
}

// Line is one that a change adds to a key of a ConfigMap, replaces or removes.
type Line struct{ Key, Was, Is string }

func sortedKeys(all map[string]string) []string { return slices.Sorted(maps.Keys(all)) }

// Fix returns the change that gives settings some values, each where it is written now, or else in the first source of the profile that takes
// it. It is nil unless reading the changed manifests shows those values, and none of some pitfalls any more.
func (s *Server) Fix(values map[string]string, gone ...*Pitfall) *Change {
	if len(values) == 0 {
		return nil
	}
	change, now := Change{}, s
	for _, key := range sortedKeys(values) {
		var next *Server
		for _, edit := range now.edits(key, values[key]) {
			both := change.with(edit)
			if both.ConfigMap != "" && (both.inTemplate() || cmp.Or(change.ConfigMap, both.ConfigMap) != both.ConfigMap) {
				continue
			}
			if after := s.changed(&both); after != nil && after.has(key, values[key]) {
				change, next = both, after
				break
			}
		}
		if now = next; now == nil {
			return nil
		}
	}
	if slices.ContainsFunc(gone, func(p *Pitfall) bool { _, holds := now.holds(p.When, p.Sometimes); return holds }) {
		return nil
	}
	return &change
}

func (c *Change) inTemplate() bool {
	return c.Command != nil || c.Args != nil || len(c.Env)+len(c.Pod)+len(c.Mounts) > 0
}

// with returns the change followed by another.
func (c Change) with(next Change) Change {
	both := func(first, second map[string]string) map[string]string {
		all := map[string]string{}
		maps.Copy(all, first)
		maps.Copy(all, second)
		return all
	}
	if next.Command != nil {
		c.Command = next.Command
	}
	if next.Args != nil {
		c.Args = next.Args
	}
	c.Env, c.Pod, c.Data = both(c.Env, next.Env), both(c.Pod, next.Pod), both(c.Data, next.Data)
	c.Mounts = both(c.Mounts, next.Mounts)
	c.ConfigMap, c.Lines = cmp.Or(next.ConfigMap, c.ConfigMap), slices.Concat(c.Lines, next.Lines)
	return c
}

// changed reads the server again from manifests with a change; nil if it names a field that pods do not have.
func (s *Server) changed(change *Change) *Server {
	w := *s.Workload
	w.Template, w.Objects = w.Template.DeepCopy(), slices.Clone(w.Objects)
	for name, value := range change.Pod {
		if yaml.UnmarshalStrict([]byte(name+": "+value), &w.Template.Spec) != nil {
			return nil
		}
	}
	c := w.Pod(0).Container(s.Container.Name)
	if change.Command != nil {
		c.Command = change.Command
	}
	if change.Args != nil {
		c.Args = change.Args
	}
	for i := range c.VolumeMounts {
		m := &c.VolumeMounts[i]
		m.MountPath = cmp.Or(change.Mounts[m.MountPath], m.MountPath)
	}
	for _, name := range sortedKeys(change.Env) {
		named := func(v corev1.EnvVar) bool { return v.Name == name }
		switch at, v := slices.IndexFunc(c.Env, named), (corev1.EnvVar{Name: name, Value: change.Env[name]}); {
		case v.Value == "":
			c.Env = slices.DeleteFunc(c.Env, named)
		case at >= 0:
			c.Env[at] = v
		default:
			c.Env = append(c.Env, v)
		}
	}
	if at := s.configMap(change.ConfigMap); at >= 0 {
		config := w.Objects[at].(*corev1.ConfigMap).DeepCopy()
		maps.Copy(config.Data, change.Data)
		w.Objects[at] = config
	}
	return s.Profile.Read(&w, c.Name)
}

func (s *Server) configMap(name string) int {
	return slices.IndexFunc(s.Workload.Objects, func(o metav1.Object) bool {
		_, is := o.(*corev1.ConfigMap)
		return is && o.GetName() == name && o.GetNamespace() == s.Workload.Namespace
	})
}

// has reports whether a key of a fix has its value in every way of every pod.
func (s *Server) has(key, value string) bool {
	if strings.HasPrefix(key, ofPod) || strings.HasPrefix(key, ofMount) {
		return true
	}
	name, isVariable := strings.CutPrefix(key, ofVariable)
	for _, m := range s.Pods {
		for _, c := range m.Configs {
			is := c.Get(key).Value
			if isVariable {
				is = c.Env.Value(name)
			}
			if is != c.Env.Expand(value) {
				return false
			}
		}
	}
	return true
}

// edits returns those that may give a key a value, the best first.
func (s *Server) edits(key, value string) (all []Change) {
	if name, is := strings.CutPrefix(key, ofPod); is {
		return []Change{{Pod: map[string]string{name: value}}}
	}
	if name, is := strings.CutPrefix(key, ofVariable); is {
		return s.variableEdits(name, value)
	}
	switch is, mount := s.Config().Get(key), MountOf(s.Container, key); {
	case key == ofCommand:
		return []Change{{Command: []string{}, Args: slices.Concat(s.Container.Command, s.Container.Args)}}
	case strings.HasPrefix(key, ofMount) && mount == nil:
		return nil
	case strings.HasPrefix(key, ofMount):
		return []Change{{Mounts: map[string]string{mount.MountPath: value}}}
	case is.From.Via == settings.ViaFlag:
		return s.flagEdits(key, is.Value, value)
	case is.From.Via == settings.ViaVariable && s.Config().Env.Value(is.From.Name) == is.Value:
		return s.variableEdits(is.From.Name, value)
	case is.From.Via == settings.ViaFile:
		all = s.lineEdits(is.From, is.Value, value)
	}
	for i := range s.Profile.Config {
		source := &s.Profile.Config[i]
		if value != "" && (source.Images == nil || slices.Contains(source.Images, s.Image)) {
			all = append(all, s.additions(source, key, value)...)
		}
	}
	return all
}

func (s *Server) variableEdits(name, value string) []Change {
	from := s.Config().Env.Vars[name].From
	if slices.ContainsFunc(s.Container.Env, func(v corev1.EnvVar) bool { return v.Name == name && v.ValueFrom != nil }) && value != "" {
		if from.Object.Kind != "ConfigMap" || s.configMap(from.Object.Name) < 0 {
			return nil
		}
		return []Change{{ConfigMap: from.Object.Name, Data: map[string]string{from.Key: value}}}
	}
	if from.Object.Kind == "Secret" && value != "" { // the rest of its value must stay there
		return nil
	}
	return []Change{{Env: map[string]string{name: value}}}
}

// wordEdits returns edits of the container's arguments and of its command. That of a shell is left alone: sim rewrites no script.
func (s *Server) wordEdits(edit func(words []string) [][]string) (all []Change) {
	for _, args := range edit(s.Container.Args) {
		all = append(all, Change{Args: args})
	}
	if len(s.Container.Command) > 0 && !isShell(s.Container) {
		for _, command := range edit(s.Container.Command) {
			all = append(all, Change{Command: command})
		}
	}
	return all
}

func isShell(c *corev1.Container) bool {
	words := slices.Concat(c.Command, c.Args)
	if len(words) == 0 {
		return false
	}
	_, is := shell.Invoked(words)
	return is
}

// flagEdits changes or removes a flag, in any of the spellings --key=value, --key value, "--key value", -Xkey=value and -c key=value.
func (s *Server) flagEdits(key, was, value string) []Change {
	return s.wordEdits(func(words []string) (all [][]string) {
		for i, word := range slices.Backward(words) {
			name := word[:strings.IndexAny(word+"=", "= ")]
			if !strings.HasSuffix(settings.Normal(name), settings.Normal(key)) || strings.Contains(word, "\n") {
				continue
			}
			first, end, into := i, i+1, []string{name + "=" + value}
			switch {
			case name != word:
				into[0] = word[:len(name)+1] + value
			case end < len(words) && words[end] == was:
				end, into = end+1, []string{name, value}
			}
			if value == "" {
				if into = nil; i > 0 && !strings.HasPrefix(word, "-") {
					first--
				}
			}
			all = append(all, append([]string{}, slices.Concat(words[:first], into, words[end:])...))
		}
		return all
	})
}

// lineEdits changes or removes a line of a file, if a ConfigMap has that.
func (s *Server) lineEdits(from settings.Origin, was, value string) []Change {
	lines := s.lines(from)
	if from.Line < 1 || from.Line > len(lines) {
		return nil
	}
	line := Line{Key: from.Key, Was: lines[from.Line-1]}
	name := len(line.Was) - len(strings.TrimLeft(line.Was, " \t"))
	name += strings.IndexAny(line.Was[name:]+"=", "=: \t>")
	switch {
	case !strings.Contains(line.Was[name:], was):
		return nil
	case value == "":
		lines = slices.Delete(lines, from.Line-1, from.Line)
	default:
		line.Is = line.Was[:name] + strings.Replace(line.Was[name:], was, value, 1)
		lines[from.Line-1] = line.Is
	}
	return []Change{{ConfigMap: from.Object.Name, Data: map[string]string{from.Key: strings.Join(lines, "\n")}, Lines: []Line{line}}}
}

// lines returns those of a file as its ConfigMap has them; nil if it is in none.
func (s *Server) lines(from settings.Origin) []string {
	data, _ := s.Workload.data(from.Object)
	if text, is := data[from.Key]; is && from.Object.Kind == "ConfigMap" {
		return strings.Split(text, "\n")
	}
	return nil
}

// separators stand between a key and its value in the formats in which a line can be added at the end.
var separators = map[string]string{"words": " ", "ini": " = ", "properties": "=", "yaml": ": "}

// additions returns the edits that put a new setting into a source.
func (s *Server) additions(source *settings.Source, key, value string) (all []Change) {
	switch {
	case source.Variables != nil && *source.Variables == "":
		return s.variableEdits(key, value)
	case source.Variables != nil:
		return s.variableEdits(*source.Variables+strings.ToUpper(strings.ReplaceAll(settings.Normal(key), ".", "_")), value)
	case source.Flags != "" && source.In == "":
		return s.flagAdditions(flagFor(source, key, value))
	case source.Flags != "":
		return s.variableEdits(source.In, strings.TrimSpace(s.written(source.In)+" "+strings.Join(flagFor(source, key, value), " ")))
	}
	for _, name := range sortedKeys(source.Aliases) {
		if settings.Normal(source.Aliases[name]) == settings.Normal(key) {
			all = append(all, s.variableEdits(name, value)...)
		}
	}
	var tried []settings.Origin
	for _, e := range s.Config().Entries {
		from := e.From
		if from.Line = 0; from.Via != settings.ViaFile || separators[source.Format] == "" || slices.Contains(tried, from) || s.lines(from) == nil {
			continue
		}
		line := Line{Key: from.Key, Is: key + separators[source.Format] + value}
		text := strings.TrimRight(strings.Join(s.lines(from), "\n"), "\n") + "\n" + line.Is + "\n"
		tried, all = append(tried, from), append(all, Change{ConfigMap: from.Object.Name, Data: map[string]string{from.Key: text}, Lines: []Line{line}})
	}
	return all
}

// written returns the value of a variable as the manifests have it, with its references to others.
func (s *Server) written(name string) string {
	if at := slices.IndexFunc(s.Container.Env, func(v corev1.EnvVar) bool { return v.Name == name && v.ValueFrom == nil }); at >= 0 {
		return s.Container.Env[at].Value
	}
	return s.Config().Env.Value(name)
}

// flagFor returns the arguments that give a key a value.
func flagFor(source *settings.Source, key, value string) []string {
	name := key
	if !strings.HasPrefix(key, "-") {
		name = "--" + key
	}
	flag := []string{name + "=" + value}
	switch {
	case source.Flags == "words":
		flag = append([]string{name}, strings.Fields(value)...)
	case source.Pairs != nil && name != key:
		flag = []string{source.Pairs[0], key + "=" + value}
	case value == "true":
		flag = []string{name}
	}
	return flag
}

// flagAdditions adds a flag. The arguments of a container replace those of its image, which the setting imageArgs has; and only a profile
// that has it says that the script of its image passes flags on.
func (s *Server) flagAdditions(flag []string) []Change {
	args, usual := s.Container.Args, Value(s, fact.ImageArgs)
	if s.Config().Entrypoint && (len(usual) == 0 || s.Image == "") || isShell(s.Container) && args == nil {
		return nil
	}
	if len(s.Container.Command)+len(args) == 0 {
		args = usual
	}
	return []Change{{Args: slices.Concat(args, flag)}}
}
