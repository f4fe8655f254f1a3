package against

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
)

// Before reads the old manifests. against names files, directories or standard input, or else one revision of git, in which the paths of the new
// manifests are read. revision tells which it was.
func Before(ctx context.Context, against, paths []string, recursive bool, stdin io.Reader) (files *scenarios.Given, revision bool, err error) {
	name := against[0]
	_, missing := os.Stat(name)
	switch {
	case slices.ContainsFunc(against, func(name string) bool { return strings.TrimSpace(name) == "" }):
		return nil, false, errors.New("--against takes the old manifests, or a git revision such as origin/main")
	case slices.Contains(against, objects.Stdin) && slices.Contains(paths, objects.Stdin):
		return nil, false, errors.New("only one version can come from standard input: write the other one to a file")
	case len(against) == 1 && missing == nil && !strings.HasPrefix(name, ".") && isRevision(ctx, paths[0], name):
		return nil, false, fmt.Errorf("--against %[1]s is both a path and a git revision: write ./%[1]s for the path, or %[1]s~0 for the revision", name)
	case len(against) > 1 || missing == nil || name == objects.Stdin || isManifest(name):
		files, err = confined.Manifests(against, recursive, stdin)
		return files, false, err
	}
	files = &scenarios.Given{}
	for _, p := range paths {
		if err := readRevision(ctx, files, name, p, recursive); err != nil {
			return nil, true, fmt.Errorf("--against %s: %w", name, err)
		}
	}
	return files, true, nil
}

func isManifest(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(path.Ext(name)))
}

func isRevision(ctx context.Context, near, name string) bool {
	dir, _, err := split(near)
	if err == nil {
		_, err = commitOf(ctx, dir, name)
	}
	return err == nil
}

// split returns the directory in which git is asked about a path, and the name of the file there; that is "" for a directory.
func split(name string) (dir, file string, err error) {
	info, err := os.Stat(name)
	if name == objects.Stdin || err == nil && !info.IsDir() && !info.Mode().IsRegular() {
		return "", "", errors.New("there is no such file, and git has no history of what comes through a pipe. Render the old manifests, too, and name their file")
	}
	if err != nil || info.IsDir() {
		return name, "", err
	}
	return filepath.Dir(name), filepath.Base(name), nil
}

// commitOf returns the hash of a revision in the repository that has a directory. It is "" for HEAD before the first commit.
func commitOf(ctx context.Context, dir, revision string) (string, error) {
	if _, err := git(ctx, dir, "", "rev-parse", "--git-dir"); errors.Is(err, exec.ErrNotFound) {
		return "", errors.New("there is no such file, and reading a revision needs git. Install git, or name the old manifests")
	} else if err != nil {
		return "", fmt.Errorf("there is no such file, and git cannot read the history of %s: %w", words.Quoted(dir), err)
	}
	hash, err := git(ctx, dir, "", "rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{commit}")
	if err != nil && revision == "HEAD" {
		return "", nil
	}
	if err != nil || bytes.HasPrefix(hash, []byte("^")) {
		return "", errors.New("there is no such file, and git knows no such revision. A shallow clone may lack it: run git fetch for it first")
	}
	return string(bytes.TrimSpace(hash)), nil
}

// readRevision adds what a path had in a revision. A path that did not exist adds nothing, unless git knows it as renamed.
func readRevision(ctx context.Context, into *scenarios.Given, revision, name string, recursive bool) error {
	dir, file, err := split(name)
	if err != nil {
		return err
	}
	commit, err := commitOf(ctx, dir, revision)
	if err != nil || commit == "" {
		return err
	}
	files := []string{file}
	if file == "" {
		if files, err = manifestsIn(ctx, dir, commit, recursive); err != nil {
			return err
		}
	}
	moved, err := formerNames(ctx, dir, commit, func(f string) bool {
		return f == file || file == "" && isManifest(f) && (recursive || !strings.Contains(f, "/"))
	})
	if err != nil {
		return err
	}
	for _, f := range append(files, moved...) {
		is := scenarios.GivenFile{Name: filepath.ToSlash(name), Found: file == ""}
		if f != file {
			is.Name = path.Join(filepath.ToSlash(dir), f)
		}
		if is.Data, err = contentOf(ctx, dir, commit, f); err != nil {
			return fmt.Errorf("%s: %w", is.Name, err)
		}
		if is.Data != nil && !slices.ContainsFunc(into.Files, func(other scenarios.GivenFile) bool { return other.Name == is.Name }) {
			into.Files = append(into.Files, is)
		}
	}
	return nil
}

// formerNames returns the names that some files below a directory had in a commit, if they were renamed since. All names are from that directory.
func formerNames(ctx context.Context, dir, commit string, wanted func(file string) bool) (names []string, err error) {
	out, err := git(ctx, dir, "", "rev-parse", "--show-prefix")
	if err != nil {
		return nil, err
	}
	prefix := strings.TrimSuffix(string(out), "\n")
	out, err = git(ctx, dir, "", "-c", "diff.relative=false", "diff", "--find-renames", "--diff-filter=R", "--name-status", "-z", commit, "--")
	for fields := strings.Split(string(out), "\x00"); len(fields) >= 3; fields = fields[3:] { // the status, the old name, the new one
		if file, below := strings.CutPrefix(fields[2], prefix); below && wanted(file) {
			if was, err := filepath.Rel(filepath.FromSlash(path.Clean(prefix)), filepath.FromSlash(fields[1])); err == nil {
				names = append(names, filepath.ToSlash(was))
			}
		}
	}
	return names, err
}

// manifestsIn lists the manifests that a directory had in a commit, from that directory.
func manifestsIn(ctx context.Context, dir, commit string, recursive bool) ([]string, error) {
	listed, err := git(ctx, dir, "", "ls-tree", "-r", "-z", "--name-only", commit)
	return slices.DeleteFunc(strings.Split(string(listed), "\x00"), func(name string) bool {
		return !isManifest(name) || !recursive && strings.Contains(name, "/")
	}), err
}

// contentOf returns what a file of a directory had in a commit; nil if it did not exist.
func contentOf(ctx context.Context, dir, commit, file string) ([]byte, error) {
	prefix, err := git(ctx, dir, "", "rev-parse", "--show-prefix")
	if err != nil {
		return nil, err
	}
	request := commit + ":" + path.Join(strings.TrimSuffix(string(prefix), "\n"), file) + "\n"
	head, err := git(ctx, dir, request, "cat-file", "--batch-check=%(objecttype) %(objectsize) %(objectname)", "--follow-symlinks")
	var kind, hash string
	var size int64
	_, _ = fmt.Sscan(string(head), &kind, &size, &hash) // git answers in another form for a link, or a file that is missing
	switch {
	case err != nil:
		return nil, err
	case kind == "symlink":
		return nil, errors.New("it was a link to a file outside the repository, of which git has no history. Name the old manifests instead")
	case kind != "blob":
		return nil, nil
	case size > source.MaxManifestBytes: // the reader of manifests refuses it by its length alone
		return make([]byte, source.MaxManifestBytes+1), nil
	}
	return git(ctx, dir, "", "cat-file", "blob", hash)
}

// git runs git in a directory. The error has what git says.
func git(ctx context.Context, dir, input string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir, cmd.Stdin = dir, strings.NewReader(input)
	cmd.Env = slices.DeleteFunc(cmd.Environ(), func(variable string) bool { // git sets these for a hook, and they hold only in the directory of the hook
		return strings.HasPrefix(variable, "GIT_DIR=") || strings.HasPrefix(variable, "GIT_WORK_TREE=")
	})
	out, err := cmd.Output()
	if ended := (*exec.ExitError)(nil); errors.As(err, &ended) {
		says, _, _ := strings.Cut(strings.TrimPrefix(string(ended.Stderr), "fatal: "), "\n")
		err = errors.New(cmp.Or(says, ended.Error()))
	}
	return out, err
}
