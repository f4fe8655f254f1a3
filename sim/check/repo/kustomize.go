package repo

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/sim/check/confined"
)

const (
	kustomizeGroup = "kustomize.config.k8s.io"
	download       = "add --download"
)

var kustomizationNames = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}

// kustomizationIn returns the file of a directory's kustomization, or "".
func (r *Repository) kustomizationIn(dir string) string {
	for _, base := range kustomizationNames {
		if name := filepath.Join(dir, base); r.exists(name) && !slices.ContainsFunc(r.stored(name).documents, deploys) {
			return name
		}
	}
	return ""
}

// kustomizationIn passes over a kustomization that the source of Flux leaves out.
func (in *rendering) kustomizationIn(dir string) string {
	if name := in.Repository.kustomizationIn(dir); name != "" && !in.artifact.excludes(name) {
		return name
	}
	return ""
}

// The keys of a kustomization, and of the config of a built-in plugin, that name files (sigs.k8s.io/kustomize/api/types/kustomization.go).
var (
	resourceKeys = []string{"resources", "bases", "components", "crds"}
	pluginKeys   = []string{"generators", "transformers", "validators"}
	fileKeys     = slices.Concat(resourceKeys, pluginKeys, []string{"configurations", "patchesStrategicMerge", "path", "paths", "files",
		"envs", "env", "targetFilePath", "valuesFile", "additionalValuesFiles"})

	// parentKeys have mappings with fileKeys. Elsewhere, as in labels, "path" and "env" name no file.
	parentKeys = []string{"", "<<", "items", "patches", "patchesJson6902", "replacements", "openapi", "configMapGenerator",
		"secretGenerator", "helmCharts"}
)

// knownKey returns the spelling that a list has for a key. kustomize ignores the case of keys.
func knownKey(known []string, key string) (string, bool) {
	for _, name := range known {
		if strings.EqualFold(name, key) {
			return name, true
		}
	}
	return key, false
}

// respelled returns a kustomization with one spelling for the keys that sim changes.
func respelled(k tree) tree {
	all, known := tree{}, slices.Concat(fileKeys, parentKeys, []string{"helmGlobals"})
	for _, key := range slices.Sorted(maps.Keys(k)) {
		name, _ := knownKey(known, key)
		all[name] = k[key]
	}
	return all
}

// references returns all that a kustomization may load. Patches come before resources, since they have the last word.
func references(value any, key string) (all []string) {
	switch value := value.(type) {
	case tree:
		if _, is := knownKey(parentKeys, key); is {
			for _, key := range slices.Sorted(maps.Keys(value)) {
				all = append(all, references(value[key], key)...)
			}
		}
	case []any:
		for _, item := range value {
			all = append(all, references(item, key)...)
		}
	case string:
		key, names := knownKey(fileKeys, key)
		if _, name, keyed := strings.Cut(value, "="); keyed && key == "files" {
			value = name
		}
		if names && value != "" {
			all = append(all, value)
		}
	}
	return all
}

// remote matches what kustomize fetches (sigs.k8s.io/kustomize/api/internal/git/repospec.go).
var remote = lazy.Regexp(`(?i)^(?:git::|gh:|[a-z0-9+]+://|[\w-]+@[\w.-]+[:/]|github\.com[/:])`)

// stage is a copy of the files that a kustomization needs. There, a kustomization can lose what must not be run or fetched, and gain what
// Flux or Argo CD add to it.
type stage struct {
	*rendering
	dir      string
	done     map[string]bool
	building []string // the directories of the kustomizations that wait for the current one, and its own
}

// staged returns the place of a file in a stage.
func staged(stage, name string) string {
	return filepath.Join(stage, name[len(filepath.VolumeName(name)):])
}

func (in *rendering) overlay() error {
	text, err := in.kustomize(in.target.path, tree{})
	in.emit(text, in.Namespace)
	return err
}

// kustomize builds a directory, after a change to its kustomization. Without one, it takes all manifests below it, as Flux does.
func (in *rendering) kustomize(dir string, change tree) ([]byte, error) {
	if name := in.kustomizationIn(dir); name != "" {
		in.overlays = append(in.overlays, name)
	}
	return in.stageAndBuild(dir, nil, change)
}

func (in *rendering) stageAndBuild(dir string, waiting []string, change tree) ([]byte, error) {
	at, err := in.temporary()
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(at)
	s := &stage{in, at, map[string]bool{}, slices.Clip(waiting)}
	if err := s.kustomization(dir, change); err != nil {
		return nil, err
	}
	text, err := in.build(staged(at, dir))
	if failed, is := err.(*Skip); is && failed.Fix == "" && slices.ContainsFunc(in.skipped, func(s Skip) bool { return s.Fix == download }) {
		failed.Why, failed.Fix = "it cannot be built without its remote parts", download
	}
	return text, err
}

// build runs kustomize. It is given none of the flags that enable plugins, functions or helm.
func (in *rendering) build(dir string) ([]byte, error) {
	command := kustomizer()
	if command == nil {
		return nil, &Skip{Why: "neither kustomize nor kubectl is installed", Fix: "install one of them, or add it to PATH"}
	}
	return in.tool(in.ctx, command[0], command[1], dir, "--load-restrictor=LoadRestrictionsNone")
}

// kustomization copies a directory's kustomization with all that it loads. change is nil for a base.
func (s *stage) kustomization(dir string, change tree) error {
	if first := slices.Index(s.building, confined.Resolve(dir)); first >= 0 {
		return s.cycle(s.building[first:])
	}
	s.building = append(s.building, confined.Resolve(dir))
	defer func() { s.building = s.building[:len(s.building)-1] }()
	if s.done[dir] {
		return nil
	}
	s.done[dir], s.read = true, append(s.read, dir)
	k, name := tree{}, s.kustomizationIn(dir)
	switch {
	case name == "" && change == nil:
		return errors.New(s.shown(dir) + " has no kustomization.yaml")
	case name == "":
		k["resources"] = s.generated(dir, dir)
	default:
		f := s.verbatim(s.file(name))
		if f.err != nil {
			return f.err
		}
		k, s.read = respelled(f.mapping()), append(s.read, name)
	}
	extend(k, change)
	k["resources"] = append([]any{}, listOf(k["resources"])...) // kustomize refuses an empty kustomization, but not an empty list
	for _, key := range slices.Concat(resourceKeys, pluginKeys) {
		if list := listOf(k[key]); list != nil {
			k[key] = slices.DeleteFunc(list, func(entry any) bool { return s.leftOut(textOf(entry)) })
		}
	}
	configs, err := s.stagePlugins(dir, k)
	if err != nil {
		return err
	}
	if err := s.follow(dir, references([]any{k, configs}, ""), change != nil); err != nil {
		return err
	}
	if err := s.inflate(dir, name, k); err != nil {
		return err
	}
	return put(staged(s.dir, filepath.Join(dir, "kustomization.yaml")), encodeJSON(k))
}

// cycle returns the error for kustomizations of which each uses the next, and the last uses the first.
func (s *stage) cycle(dirs []string) error {
	text := s.shown(dirs[0]) + " depends on itself"
	var others []string
	for _, dir := range dirs[1:] {
		others = append(others, s.shown(dir))
	}
	if others != nil {
		text += ", in a cycle through " + words.And(others)
	}
	return errors.New(text)
}

// generated lists what Flux applies of a directory without a kustomization (fluxcd/pkg: kustomize/kustomize_generator.go).
func (s *stage) generated(top, dir string) (all []any) {
	entries, err := s.Root.ReadDir(dir)
	if err != nil {
		s.skip(s.fileError(dir, err))
	}
	for _, e := range entries {
		name := filepath.Join(dir, e.Name())
		below, _ := filepath.Rel(top, name)
		switch {
		case e.Name() == ".git" || e.IsDir() && s.isChart(name):
		case !e.IsDir() && s.artifact.excludes(name):
		case e.IsDir() && s.kustomizationIn(name) == "":
			all = append(all, s.generated(top, name)...)
		case e.IsDir() || isYAML(name) && s.accepts(name):
			all = append(all, "./"+filepath.ToSlash(below))
		}
	}
	return all
}

// leftOut reports whether an entry of a kustomization would have to be downloaded, and records that.
func (s *stage) leftOut(entry string) bool {
	left := remote.MatchString(entry) && !s.Download
	if left {
		s.skip(&Skip{Why: "a remote resource is left out", Detail: maskMessage(entry), Fix: download})
	}
	return left
}

// follow copies what a kustomization and its plugins load. Without Download, each entry has to be a relative path that
// ends in the stage, so kustomize can load nothing but these copies.
func (s *stage) follow(dir string, named []string, outermost bool) error {
	for _, entry := range named {
		s.admitBase(filepath.Join(dir, entry))
	}
	var bases []string
	for _, entry := range named {
		name := filepath.Join(dir, entry)
		_, edited := s.edits[name]
		inStage := !filepath.IsAbs(entry) && filepath.Join(staged(s.dir, dir), entry) == staged(s.dir, name)
		switch {
		case remote.MatchString(entry) && !s.Download:
			return &Skip{Why: "it needs a remote file", Detail: maskMessage(entry), Fix: download}
		case inStage && strings.Contains(entry, "\n"): // the text of a patch
		case !inStage || s.outside(name):
			return fmt.Errorf("%s: %w", entry, confined.ErrOutside)
		case s.isDir(name):
			bases = append(bases, name)
		case s.exists(name) || edited: // kustomize reports what is missing
			if err := s.copy(name, outermost && confined.Within(name, dir)); err != nil {
				return err
			}
		}
	}
	for _, base := range bases {
		if err := s.kustomization(base, nil); err != nil {
			return err
		}
	}
	return nil
}

func (s *stage) copy(name string, own bool) error {
	f := s.file(name)
	if f.unread() {
		return f.err
	}
	if s.read = append(s.read, name); own {
		s.own = append(s.own, name)
	}
	if _, err := os.Lstat(staged(s.dir, name)); err == nil { // it must not replace a kustomization that sim has written
		return nil
	}
	return put(staged(s.dir, name), f.data)
}

// scalar returns a string or number as text: a version may be either.
func scalar(value any) string {
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

// overlayOptions are the fields that both Flux and Argo CD add to a kustomization.
type overlayOptions struct {
	NamePrefix, NameSuffix  string
	Components              []string
	IgnoreMissingComponents bool
}

// overlayFields returns the options as fields for the kustomization in a directory.
func (in *rendering) overlayFields(dir string, o overlayOptions) tree {
	var components []any
	for _, name := range o.Components {
		if !o.IgnoreMissingComponents || in.hasFile(chartSource{name: dir}, name) {
			components = append(components, name)
		}
	}
	return tree{"namePrefix": o.NamePrefix, "nameSuffix": o.NameSuffix, "components": components}
}

// extend adds the fields of a deployer to a kustomization: lists grow, mappings merge, and all else is replaced.
func extend(k, more tree) {
	for key, value := range more {
		switch list, isList := value.([]any); {
		case isEmpty(value):
		case isList:
			replaced := func(old any) bool { // an image or a count of replicas with the same name
				name := textOf(valueAt(old, []string{"name"}))
				return name != "" && valueAt(list, []string{stepTo(0, old)}) != nil
			}
			k[key] = slices.Concat(slices.DeleteFunc(listOf(k[key]), replaced), list)
		default:
			maps.Copy(k, merged(tree{key: k[key]}, tree{key: value}))
		}
	}
}
