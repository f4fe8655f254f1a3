package profile

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/google/cel-go/common/ast"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// Most servers have more ways to move their data or their port than their profile reads. An override has to name the
// new place, whatever it is called. So a default is certain only while no input of unknown meaning names another place.

// questionDefault makes a default unknown if the manifests seem to override it.
func (e *evaluation) questionDefault(f *Fact, s *Setting) {
	if f.From.Via != "" || f.Ground == settings.Answered || e.Workload.isExample {
		return
	}
	var why string
	switch f.Name {
	case fact.Port.Name():
		why = e.otherPort(f.Value)
	case fact.DataDir.Name():
		if why = e.otherDirectory(cmp.Or(f.Value, s.usual()), s); why != "" {
			f.Value, f.typed = "", "" // no rule may take the default for the likeliest place
		}
	}
	if why != "" {
		f.Ground, f.Why, f.Contested = settings.Unknown, why, true
	}
}

// otherPort says what may replace a default port that the container does not declare, or returns "".
func (e *evaluation) otherPort(usual string) string {
	declared := func(port string) bool {
		same := func(p corev1.ContainerPort) bool { return fmt.Sprint(p.ContainerPort) == port }
		return slices.ContainsFunc(e.Container.Ports, same)
	}
	if len(e.Container.Ports) == 0 || declared(usual) {
		return ""
	}
	for _, in := range e.unreadInputs() {
		if slices.ContainsFunc(in.words(), declared) {
			return in.name + " may change the port from " + usual
		}
	}
	return ""
}

// otherDirectory says what may move the data from its default directory onto a persistent volume or off one,
// or returns "".
func (e *evaluation) otherDirectory(usual string, s *Setting) string {
	if !path.IsAbs(usual) {
		return ""
	}
	below := func(m corev1.VolumeMount) bool { return Within(m.MountPath, usual) && e.persists(m.MountPath) }
	kept := e.persists(usual) || slices.ContainsFunc(e.Container.VolumeMounts, below)
	if kept && s.readsOverride() { // then other paths are far more likely to be logs, plugins or certificates
		return ""
	}
	for _, in := range e.unreadInputs() {
		for _, word := range in.words() {
			switch {
			case !path.IsAbs(word) || Within(word, usual):
			case !kept && e.persists(word):
				volume := MountOf(e.Container, word).Name
				return in.name + " may move the data from " + usual + " to the volume " + volume
			case kept && !in.isFile && !e.persists(word) && e.mayHoldData(word):
				return in.name + " may move the data from " + usual + " to a directory that is not persistent"
			}
		}
	}
	if missing := e.missingConfigMap(); !kept && missing != "" && !e.knowsAllOverrides() {
		return "the ConfigMap " + missing + ", which is not in these files, may move the data from " + usual
	}
	return ""
}

// readsOverride reports whether the profile knows some way to set the data directory. It does if the setting has keys,
// or if its expression looks at more than the image.
func (s *Setting) readsOverride() bool {
	if s.keys(fact.DataDir.Name()) != nil || s.Block != "" {
		return true
	}
	tree, _ := environment().Parse(s.Is) // the profile has passed its check
	looksUp := func(node ast.NavigableExpr) bool {
		name := node.AsIdent()
		if function, isOurs := strings.CutPrefix(node.AsCall().FunctionName(), "@"); isOurs {
			name = function
		}
		return !slices.Contains([]string{"", self, "in", "image", "imageName", "since", "before"}, name)
	}
	return len(ast.MatchDescendants(ast.NavigateAST(tree.NativeRep()), looksUp)) > 0
}

// systemDirs hold programs, configuration, logs and temporary files (Filesystem Hierarchy Standard 3.0).
var systemDirs = []string{
	"/bin", "/dev", "/etc", "/lib", "/proc", "/run", "/sbin", "/sys", "/tmp", "/usr/bin", "/usr/lib",
	"/var/log", "/var/run",
}

func isSystemPath(file string) bool {
	return slices.ContainsFunc(systemDirs, func(dir string) bool { return Within(file, dir) })
}

// persists reports whether a path is on a volume that can keep data beyond the pod.
func (e *evaluation) persists(file string) bool {
	switch e.volumeOf([]string{file}) {
	case "claim":
		return true
	case "hostPath", "other": // these also bring sockets and certificates
		return !isSystemPath(file)
	}
	return false
}

// mayHoldData reports whether a path can be a directory to which a server writes its data.
func (e *evaluation) mayHoldData(file string) bool {
	return file != "/" && path.Ext(file) == "" && !isSystemPath(file) && e.volumeOf([]string{file}) != "config"
}

// knowsAllOverrides reports whether the profile reads every setting that moves the image's data or port.
func (e *evaluation) knowsAllOverrides() bool {
	images := []string{"library/mariadb", "library/mongo", "library/mysql", "library/postgres", "library/redis"}
	return slices.Contains(images, lastTwo(e.Container.Image))
}

// missingConfigMap returns a ConfigMap that the manifests lack, if the server mounts it beside a persistent volume.
func (e *evaluation) missingConfigMap() string {
	mounts := e.Container.VolumeMounts
	if !slices.ContainsFunc(mounts, func(m corev1.VolumeMount) bool { return e.persists(m.MountPath) }) {
		return ""
	}
	for _, v := range e.member.Spec.Volumes {
		mounted := slices.ContainsFunc(mounts, func(m corev1.VolumeMount) bool { return m.Name == v.Name })
		if v.ConfigMap != nil && mounted {
			if _, has := e.Workload.data(settings.Ref{Kind: "ConfigMap", Name: v.ConfigMap.Name}); !has {
				return v.ConfigMap.Name
			}
		}
	}
	return ""
}

// input is something that the manifests give a server.
type input struct {
	name   string // for people, as in "the variable X". The text is never shown, since it may be secret.
	text   string
	isFile bool
}

// words splits the text at the punctuation of any configuration format. Of a URL, only a file's path is absolute.
func (in input) words() []string {
	text := strings.ReplaceAll(in.text, "://", " ")
	return strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(" \t\r\n\"'=:,;()[]{}<>", r) })
}

// unreadInputs returns the inputs whose meaning the profile does not know.
func (e *evaluation) unreadInputs() (all []input) {
	for _, c := range e.config.Way.Commands {
		if c.Container == e.Container.Name && (c.Program() == "ln" || c.Program() == "cd") { // they redirect paths
			all = append(all, input{name: "the command " + c.Program(), text: strings.Join(c.Words[1:], " ")})
		}
	}
	if e.knowsAllOverrides() {
		return all
	}
	known, parsed := e.Profile.knownKeys(), map[string]bool{}
	for _, entry := range e.config.Entries {
		from := entry.From
		parsed[from.Name] = true
		if !matchesAny(known, entry.Key) {
			name := fmt.Sprintf("the %s %s", from.Via, from.Name)
			all = append(all, input{name, entry.Value, from.Via == settings.ViaFile})
		}
	}
	for _, name := range e.config.Env.Names() {
		if !parsed[name] && e.config.Env.Vars[name].From.Container != "" {
			all = append(all, input{name: "the variable " + name, text: e.config.Env.Value(name)})
		}
	}
	files := e.config.Way.Files
	for _, name := range files.Below("/") {
		if file, _ := files.Open(name); !parsed[name] && !strings.HasPrefix(file.Text, "#!") {
			all = append(all, input{"the file " + name, file.Text, true})
		}
	}
	args := e.config.Args
	if slices.ContainsFunc(e.Profile.Config, func(s settings.Source) bool { return s.Flags != "" && s.In == "" }) {
		args = e.config.Operands // the flags are among the entries
	}
	return append(all, input{name: "an argument", text: strings.Join(args, " ")},
		input{name: "the workingDir", text: e.Container.WorkingDir})
}
