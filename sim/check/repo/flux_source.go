package repo

import (
	"cmp"
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// sourceSpec is the spec of a GitRepository, OCIRepository, HelmRepository or Bucket.
//
// Source: fluxcd/source-controller, api/v1.
type sourceSpec struct {
	URL, Ignore       string
	SparseCheckout    []string
	RecurseSubmodules bool
	Ref               struct {
		Digest, Semver, Tag  string
		Branch, Name, Commit irrelevant // sim checks the files as they are now
		SemverFilter         unsupported
	}

	Include, Prefix unsupported

	// These say when and how the files are fetched.
	Interval, Timeout, Suspend, Provider, Type, Insecure, Verify, AccessFrom, GitImplementation irrelevant
	SecretRef, CertSecretRef, ProxySecretRef, ServiceAccountName, PassCredentials               irrelevant
	LayerSelector, BucketName, Endpoint, Region, STS                                            irrelevant
}

// fluxSource reads a source. Its spec is empty if the repository does not have it.
func (in *rendering) fluxSource(ref reference) (sourceSpec, error) {
	var object resource[sourceSpec]
	if !slices.Contains([]string{"", "GitRepository", "OCIRepository", "HelmRepository", "Bucket"}, ref.Kind) {
		return object.Spec, unknownSource(ref)
	}
	err := in.understand(in.find(ref), &object)
	return object.Spec, err
}

func unknownSource(ref reference) *Skip {
	return &Skip{Why: "sim does not know which files its source has", Detail: ref.Kind + " " + ref.Name,
		Fix: checkRendered}
}

// inSource returns the directory for a path in a source. From then on, the rendering lacks what the source excludes.
func (in *rendering) inSource(ref reference, dir string) (string, error) {
	if ref.Kind == "ExternalArtifact" {
		return in.inExternalArtifact(ref, dir)
	}
	spec, err := in.fluxSource(ref)
	if err != nil {
		return "", err
	}
	if ref.Name == "flux-system" { // the source that flux bootstrap makes
		spec.URL = ""
	}
	at, err := in.local(spec.URL, dir)
	if err != nil {
		return "", err
	}
	root := in.treeStart(in.target.path, dir)
	if spec.RecurseSubmodules && (in.hasSubmodules(root) || in.hasSubmodules(in.root)) {
		in.unsupportedField(in.find(ref), fieldPath{"spec", "recurseSubmodules"})
	}
	in.artifact, err = in.artifactOf(spec, root)
	return at, err
}

func (r *Repository) hasSubmodules(dir string) bool {
	return strings.TrimSpace(string(r.text(filepath.Join(dir, ".gitmodules")))) != ""
}

// artifact is the part of a repository that a source of Flux passes on.
//
// Source: fluxcd/pkg, sourceignore/sourceignore.go and artifact/storage/archive.go.
type artifact struct {
	root   string
	only   []string     // if set, it has no other directories
	partOf *artifact    // what an ArtifactGenerator has made it of; may be nil
	rules  []ignoreRule // the last one that matches decides
}

// defaultExclusions hold for a source that has no rules of its own.
const defaultExclusions = `*.jpg *.jpeg *.gif *.png *.wmv *.flv *.tar.gz *.zip .github/ .circleci/ .travis.yml
	.gitlab-ci.yml appveyor.yml .drone.yml cloudbuild.yaml codeship-services.yml codeship-steps.yml .goreleaser.yml
	.sops.yaml .flux.yaml`

var errExcluded = errors.New("its Flux source leaves it out: see .sourceignore and the spec of the source")

func (in *rendering) artifactOf(spec sourceSpec, root string) (*artifact, error) {
	a := &artifact{root: root, only: spec.SparseCheckout}
	for _, below := range in.filesBelow(root) {
		if path.Base(below) != ".sourceignore" {
			continue
		}
		data, err := in.content(filepath.Join(root, below))
		if err != nil {
			return nil, err
		}
		a.add(strings.TrimSuffix(below, ".sourceignore"), strings.Split(string(source.ToUTF8(data)), "\n"))
	}
	slices.SortStableFunc(a.rules, func(x, y ignoreRule) int { return cmp.Compare(x.dir, y.dir) }) // deeper files win
	a.add("", strings.Split(spec.Ignore, "\n"))
	if len(a.rules) == 0 {
		a.add("", strings.Fields(defaultExclusions))
	}
	in.settings = append(in.settings, a.rules)
	return a, nil
}

// ignoreRule is a line in the format of .gitignore.
type ignoreRule struct {
	dir               string // where it holds: "", or a path that ends with a slash
	pattern           string
	negated, onlyDirs bool
}

func (a *artifact) add(dir string, lines []string) {
	for _, line := range lines {
		if line = strings.TrimRight(line, " \r"); line == "" || line[0] == '#' {
			continue
		}
		rule := ignoreRule{dir: dir}
		line, rule.negated = strings.CutPrefix(line, "!")
		line, rule.onlyDirs = strings.CutSuffix(line, "/")
		if !strings.Contains(line, "/") {
			line = "**/" + line
		}
		rule.pattern = strings.NewReplacer("{", `\{`, "}", `\}`).Replace(strings.TrimPrefix(line, "/"))
		a.rules = append(a.rules, rule)
	}
}

// matches reports whether the rule matches a file, or a directory above it.
func (r ignoreRule) matches(file string) bool {
	name, inDir := strings.CutPrefix(file, r.dir)
	if r.onlyDirs {
		name = path.Dir(name)
	}
	for ; inDir && name != "."; name = path.Dir(name) {
		if matchesPath(r.pattern, name) {
			return true
		}
	}
	return false
}

// excludes reports whether the artifact lacks a file. A nil artifact has all files.
func (a *artifact) excludes(file string) bool {
	if a == nil {
		return false
	}
	name := relative(a.root, file)
	checkedOut := func(dir string) bool { return strings.HasPrefix(name, strings.TrimPrefix(dir, "./")) }
	if a.partOf.excludes(file) || len(a.only) > 0 && !slices.ContainsFunc(a.only, checkedOut) {
		return true
	}
	for _, rule := range slices.Backward(a.rules) {
		if rule.matches(name) {
			return !rule.negated
		}
	}
	return false
}
