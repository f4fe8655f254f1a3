package profile

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// Most servers have more ways to move their data or their port than their profile reads. An override has to name the
// new place, whatever it is called. So a default is certain only while no input of unknown meaning names another place.

// questionDefault makes a default unknown if the manifests seem to override it.
// A profile's examples keep their defaults, because a profile whose example changed its outcome would stop loading.
func (e *evaluation) questionDefault(f *Fact, s *Setting) {
	if f.From.Via != "" || f.Ground == settings.Answered || e.Workload.isExample {
		return
	}
	var why string
	switch f.Name {
	case fact.Port.Name():
		why = e.otherPort(f.Value)
	case fact.DataDir.Name():
		if why = e.otherDirectory(f.Value, s); why != "" {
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
// or returns "". The directory is "" if the profile does not know it for this image.
func (e *evaluation) otherDirectory(dir string, s *Setting) string {
	usual := cmp.Or(dir, s.usual())
	below := func(m corev1.VolumeMount) bool { return Within(m.MountPath, usual) && e.persists(m.MountPath) }
	switch {
	case !path.IsAbs(usual):
		return ""
	case e.persists(usual) || slices.ContainsFunc(e.Container.VolumeMounts, below):
		return e.movesOffVolume(usual)
	case dir == "":
		return ""
	}
	for _, in := range append(e.redirections(dir, s), e.unreadInputs()...) {
		for _, word := range in.words() {
			if path.IsAbs(word) && e.persists(word) {
				return in.name + " may move the data from " + dir + " to the volume " + MountOf(e.Container, word).Name
			}
		}
	}
	if missing := e.missingConfigMap(); missing != "" && !e.knowsAllOverrides() {
		return "the ConfigMap " + missing + ", which is not in these files, may move the data from " + dir
	}
	return ""
}

// movesOffVolume says what may move the data away from a persistent directory, or returns "".
// Any other directory may be the new place, unless something shows that it has another purpose.
func (e *evaluation) movesOffVolume(dir string) string {
	for _, in := range e.unreadInputs() {
		key := in.key
		for _, word := range in.words() {
			if !path.IsAbs(word) {
				key = word
				continue
			}
			elsewhere := !Within(dir, word) && !Within(word, dir)
			if elsewhere && e.isScratchDir(word) && !e.hasOtherPurpose(key, word) {
				return in.name + " may move the data from " + dir + " to a directory that is not persistent"
			}
		}
	}
	return ""
}

// purposes are the words for what servers keep beside their data, and for paths that are no files. A word that is
// missing here costs the user a question, and hides no loss of data.
var purposes = strings.Fields(`backup basedir bin ca cache cert certificate classpath conf config configuration context
	dump endpoint extension health java key keystore log logging metric module pid plugin prefix relative repo route
	script secret socket ssl temp template tls tmp tmpdir truststore uri url web`)

// ofProcess are the variables with directories that any process has (environ(7), ld.so(8)).
var ofProcess = []string{"HOME", "PATH", "LD_LIBRARY_PATH"}

// hasOtherPurpose reports whether a directory is known not to be for the data: the manifests put files into it, a probe
// requests it, or its key or its name says what it is for.
func (e *evaluation) hasOtherPurpose(key, dir string) bool {
	c := e.Container
	requests := func(p *corev1.Probe) bool { return p != nil && p.HTTPGet != nil && Within(p.HTTPGet.Path, dir) }
	if slices.ContainsFunc([]*corev1.Probe{c.ReadinessProbe, c.LivenessProbe, c.StartupProbe}, requests) {
		return true
	}
	if file, _ := e.config.Way.Files.Open(dir); file != nil || slices.Contains(ofProcess, key) {
		return true
	}
	words := secret.Words(key + " " + path.Base(dir))
	isPurpose := func(word string) bool { return slices.Contains(purposes, strings.TrimSuffix(word, "s")) }
	explained := slices.ContainsFunc(words, isPurpose) || e.config.Way.Files.Below(dir) != nil
	aboutData := func(word string) bool {
		return slices.Contains([]string{"data", "datadir", "db", "dbpath", "index", "storage"}, word)
	}
	return explained && !slices.ContainsFunc(words, aboutData) // as in DATA_DIR=/tmp
}

// redirections returns the commands of the start script that can make a default directory mean another place.
func (e *evaluation) redirections(dir string, s *Setting) (all []input) {
	mayBeRelative := !e.knowsAllOverrides() || strings.Contains(s.Is, "workingDir")
	touches := func(word string) bool { return Within(word, dir) || path.IsAbs(word) && Within(dir, word) }
	for _, c := range e.config.Way.Commands {
		links := c.Program() == "ln" && slices.ContainsFunc(c.Words[1:], touches)
		enters := c.Program() == "cd" && mayBeRelative
		if c.Container == e.Container.Name && (links || enters) {
			all = append(all, input{name: "the command " + c.Program(), text: strings.Join(c.Words[1:], " ")})
		}
	}
	return all
}

// systemDirs hold programs, configuration and logs (Filesystem Hierarchy Standard 3.0).
var systemDirs = []string{
	"/bin", "/dev", "/etc", "/lib", "/proc", "/run", "/sbin", "/sys", "/usr/bin", "/usr/lib",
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

// isScratchDir reports whether a word is a directory in which a server could write data that would not last.
func (e *evaluation) isScratchDir(word string) bool {
	isDir := path.IsAbs(word) && word != "/" && path.Ext(word) == ""
	return isDir && !isSystemPath(word) && slices.Contains([]any{"", "emptyDir"}, e.volumeOf([]string{word}))
}

// knowsAllOverrides reports whether the profile reads every setting that moves the image's data or port.
func (e *evaluation) knowsAllOverrides() bool {
	return e.in(e.member, e.config).fact(fact.ReadsOverrides.Name()).typed == true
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
	name string // for people, as in "the variable X". The text is never shown, since it may be secret.
	key  string // of the setting or variable whose value the text is, if any
	text string
}

// words splits the text at the punctuation of any configuration format. Of a URL, only a file's path is absolute.
func (in input) words() (all []string) {
	separates := func(r rune) bool { return strings.ContainsRune(" \t\r\n\"'=:,;()[]{}<>", r) }
	for line := range strings.Lines(strings.NewReplacer("://", " ", "</", " ").Replace(in.text)) {
		if !strings.HasPrefix(strings.TrimSpace(line), "#") {
			all = append(all, strings.FieldsFunc(line, separates)...)
		}
	}
	return all
}

// unreadInputs returns the inputs whose meaning the profile does not know.
func (e *evaluation) unreadInputs() (all []input) {
	if e.knowsAllOverrides() {
		return nil
	}
	known, parsed := e.Profile.knownKeys(), map[string]bool{}
	for _, entry := range e.config.Entries {
		from := entry.From
		parsed[from.Name] = true
		if !matchesAny(known, entry.Key) {
			name := fmt.Sprintf("the %s %s", from.Via, from.Name)
			all = append(all, input{name, entry.Key, entry.Value})
		}
	}
	for _, name := range e.config.Env.Names() {
		if !parsed[name] && e.config.Env.Vars[name].From.Container != "" {
			all = append(all, input{name: "the variable " + name, key: name, text: e.config.Env.Value(name)})
		}
	}
	files := e.config.Way.Files
	for _, name := range files.Below("/") {
		if file, _ := files.Open(name); !parsed[name] && !strings.HasPrefix(file.Text, "#!") {
			all = append(all, input{name: "the file " + name, text: file.Text})
		}
	}
	args := e.config.Args
	if slices.ContainsFunc(e.Profile.Config, func(s settings.Source) bool { return s.Flags != "" && s.In == "" }) {
		args = e.config.Operands // the flags are among the entries
	}
	return append(all, input{name: "an argument", text: strings.Join(args, " ")},
		input{name: "the workingDir", text: e.Container.WorkingDir})
}
