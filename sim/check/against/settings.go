package against

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/trace"
)

// item is something that a container gets when it starts.
type item struct{ container, kind, name string }

const volumeAt = "volume at"

// start has all that the containers of a set get and that no profile reads, with its values in any pod and any way of starting. A setting is
// one item, whether it comes from a flag, a variable or a file.
type start struct {
	values   map[item][]string
	spelling map[item]string
	parsed   map[settings.Origin]bool // the variables, lines, files and keys of objects from which the server takes settings
	settled  map[[2]string]bool       // the objects, and the keys in them, that containers get
}

// findSettings names what the containers of a set get in only one version, unless a profile reads it.
func (c *Comparison) findSettings(set string, settled map[[2]string]bool) {
	pods := min(c.before.pods(set), c.after.pods(set))
	was, is := c.before.start(set, pods, settled), c.after.start(set, pods, settled)
	items := slices.AppendSeq(slices.Collect(maps.Keys(was.values)), maps.Keys(is.values))
	slices.SortFunc(items, func(a, b item) int {
		return cmp.Or(cmp.Compare(a.container, b.container), cmp.Compare(a.kind, b.kind), cmp.Compare(a.name, b.name))
	})
	for _, it := range items {
		own := item{it.container, "container", ""}
		if was.values[own] == nil || is.values[own] == nil || slices.Equal(was.values[it], is.values[it]) { // findUnread names a whole container
			continue
		}
		name := cmp.Or(is.spelling[it], was.spelling[it], it.name)
		how := map[bool]string{true: "is new", false: "changes"}[was.values[it] == nil]
		if is.values[it] == nil {
			how = "is gone"
		}
		what := strings.TrimSpace("the "+it.kind+" "+name) + " of " + set
		if at := slices.IndexFunc(c.edits, func(e *edit) bool { return e.bringsAbout(set, it, name, settled) }); at >= 0 {
			how += ", " + c.cause(c.edits[at], nil).Place.String()
		}
		c.unread(what, what+" (container "+it.container+") "+how+".")
	}
}

// bringsAbout tells whether an edit of a set, or of what containers get, has the name of an item.
func (e *edit) bringsAbout(set string, it item, name string, settled map[[2]string]bool) bool {
	own := e.object().kind == statefulSet && e.object().name == set
	if name == "" {
		return own && e.in("command", "args")
	}
	return (own || e.settledIn(settled)) && e.path != nil && (it.kind == volumeAt) == e.in("volumeMounts", "volumes") &&
		strings.Contains(fmt.Sprint(e.path, e.was, e.is), name)
}

func (v *version) start(set string, pods int, settled map[[2]string]bool) *start {
	s := &start{map[item][]string{}, map[item]string{}, map[settings.Origin]bool{}, settled}
	w, server := v.Server(set)
	pod := w.Pod(0)
	if server != nil {
		for _, member := range server.Pods[:min(pods, len(server.Pods))] {
			for _, config := range member.Configs {
				s.server(server, config)
				s.container(pod, server.Container, config)
			}
		}
	}
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		if server == nil || c.Name != server.Container.Name {
			s.container(pod, &c, &settings.Config{Env: pod.Env(&c), Way: pod.Starts(c.Name)[0]})
		}
	}
	return s
}

func (s *start) add(it item, value any) {
	if text := string(encode(value)); !slices.Contains(s.values[it], text) {
		s.values[it] = append(s.values[it], text)
	}
}

// server adds the settings of one way in which a server starts.
func (s *start) server(server *profile.Server, config *settings.Config) {
	c := server.Container
	for _, e := range config.Entries {
		from, text := e.From, strings.Join(config.Args, " ")+" "+config.Env.Value(e.From.Name)
		s.parsed[settings.Origin{Name: from.Name}], s.parsed[settings.Origin{Name: from.Name, Line: from.Line}] = true, true
		if from.Via == settings.ViaFile {
			s.parsed[settings.Origin{Object: from.Object, Key: from.Key}] = from.Key != ""
			if file, _ := config.Way.Files.Open(from.Name); file != nil {
				text = file.Text
			}
		}
		if it := (item{c.Name, "setting", e.Key}); !server.Profile.Reads(e.Key) {
			s.add(it, e.Value)
			spellings := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(" \t\n=:\"'", r) })
			if at := slices.IndexFunc(spellings, func(word string) bool { return settings.Normal(word) == e.Key }); at >= 0 {
				s.spelling[it] = strings.TrimLeft(spellings[at], "-")
			} else if from.Via == settings.ViaVariable {
				s.spelling[it] = from.Name
			}
		}
	}
}

// container adds all else that a container gets in one way.
func (s *start) container(pod *settings.Pod, c *corev1.Container, config *settings.Config) {
	s.add(item{c.Name, "container", ""}, true)
	s.command(c, config)
	settle := func(from settings.Origin) {
		object := (&object{kind: from.Object.Kind, name: trace.Name(pod.Namespace, from.Object.Name)}).String()
		s.settled[[2]string{object}], s.settled[[2]string{object, from.Key}] = true, true
	}
	for name, v := range config.Env.Vars {
		if settle(v.From); config.Entries == nil || !s.parsed[settings.Origin{Name: name}] {
			s.add(item{c.Name, "variable", name}, v.Value)
		}
	}
	for _, v := range c.Env { // where it comes from is all that is known of it
		if !settings.Known(config.Env.Value(v.Name)) {
			s.add(item{c.Name, "variable", v.Name}, v.ValueFrom)
		}
	}
	for _, ref := range config.Env.Missing {
		s.add(item{c.Name, "variables from the", ref.String()}, true)
	}
	files := config.Way.Files
	for _, name := range files.Below("/") {
		file, _ := files.Open(name)
		settle(file.From)
		if lines := s.unparsed(name, file); lines != nil {
			s.add(item{c.Name, "file", name}, lines)
		}
	}
	for _, m := range c.VolumeMounts {
		source := sourceOfMount(pod, &m)
		file, _ := files.Open(m.MountPath)
		if m.Name = ""; source.ConfigMap == nil && source.Secret == nil || file == nil && files.Below(m.MountPath) == nil {
			s.add(item{c.Name, volumeAt, m.MountPath}, []any{m, source})
		}
	}
}

// command adds what a container runs. Of a server that is started without a script, that is all but its flags.
func (s *start) command(c *corev1.Container, config *settings.Config) {
	own := slices.DeleteFunc(slices.Clone(config.Way.Commands), func(one settings.Command) bool { return one.Container != c.Name })
	flags := slices.ContainsFunc(config.Entries, func(e settings.Entry) bool { return e.From.Via == settings.ViaFlag })
	operands := slices.DeleteFunc(slices.Clone(config.Operands), func(word string) bool { return s.parsed[settings.Origin{Name: word}] })
	if parsed := flags || len(config.Operands) == len(config.Args); len(own) == 1 && parsed && (config.Named || config.Entrypoint) {
		program := own[0].Program()
		if config.Named || program == settings.ImageEntrypoint { // either starts the server
			program = ""
		}
		s.add(item{c.Name, "command", ""}, []any{config.Entrypoint, program, strings.Join(operands, " ")})
	} else {
		s.add(item{c.Name, "command", ""}, []any{c.Command, c.Args})
	}
}

// unparsed returns the lines of a file that are neither comments nor settings of the server.
func (s *start) unparsed(name string, file *settings.File) (lines []string) {
	read := s.parsed[settings.Origin{Name: name}]
	if !read && s.parsed[settings.Origin{Object: file.From.Object, Key: file.From.Key}] { // the server reads a copy
		return nil
	}
	for i, line := range strings.Split(file.Text, "\n") {
		text := strings.TrimSpace(line)
		comment := text == "" || text[0] == '#' && !strings.HasPrefix(text, "#!")
		if !comment && !(read && (s.parsed[settings.Origin{Name: name, Line: i + 1}] || opensOrCloses(text))) {
			lines = append(lines, line)
		}
	}
	return lines
}

// opensOrCloses tells whether a line only begins or ends a block. The keys of the settings show that.
func opensOrCloses(line string) bool {
	return strings.HasSuffix(line, ":") || strings.HasSuffix(line, "{") || line == "}" || line[0] == '['
}
