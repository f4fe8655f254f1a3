package repo

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
)

// blob is a file in a tree of git.
type blob struct {
	name, hash string
	size       int64
	link       bool
}

func (b blob) tooLarge() bool { return b.size > source.MaxManifestBytes }

func (r *Repository) blobs(ctx context.Context, tree string) (all []blob, err error) {
	listed, err := r.git(ctx, "ls-tree", "-r", "-l", "-z", tree).Output()
	for entry := range strings.SplitSeq(string(listed), "\x00") {
		head, name, _ := strings.Cut(entry, "\t")
		if fields := strings.Fields(head); len(fields) == 4 && fields[1] == "blob" && filepath.IsLocal(name) {
			size, _ := strconv.ParseInt(fields[3], 10, 64)
			all = append(all, blob{name: name, hash: fields[2], size: size, link: fields[0] == "120000"})
		}
	}
	return all, err
}

// checkOut writes the files of a tree into a directory, one at a time. git checkout would run the repository's
// filters, which may download.
func (r *Repository) checkOut(ctx context.Context, tree, dir string) error {
	blobs, err := r.blobs(ctx, tree)
	if err != nil {
		return err
	}
	into, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer into.Close()
	var hashes bytes.Buffer
	for _, b := range blobs {
		if !b.tooLarge() {
			hashes.WriteString(b.hash + "\n")
		}
	}
	cmd := r.git(ctx, "cat-file", "--batch=%(objectsize)")
	cmd.Stdin = &hashes
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return err
	}
	contents := bufio.NewReader(out)
	for i := 0; i < len(blobs) && err == nil; i++ {
		err = r.writeBlob(into, blobs[i], contents)
	}
	out.Close()
	return cmp.Or(err, cmd.Wait())
}

// writeBlob writes the next file that git cat-file prints.
func (r *Repository) writeBlob(into *os.Root, b blob, contents *bufio.Reader) error {
	if err := into.MkdirAll(filepath.Dir(b.name), 0o700); err != nil {
		return err
	}
	if b.tooLarge() { // a sparse file above the limit is refused in the same way
		file, err := into.Create(b.name)
		if err != nil {
			return err
		}
		return cmp.Or(file.Truncate(source.MaxManifestBytes+1), file.Close())
	}
	if head, _ := contents.ReadString('\n'); head != fmt.Sprintln(b.size) {
		return errors.New(b.name + " is missing")
	}
	data := make([]byte, b.size+1) // git adds a line end
	if _, err := io.ReadFull(contents, data); err != nil {
		return err
	}
	if data = data[:b.size]; !b.link {
		return into.WriteFile(b.name, data, 0o600)
	}
	target := string(data)
	if filepath.IsAbs(target) && confined.Within(confined.Resolve(target), r.root) {
		target = r.moved(confined.Resolve(target), into.Name())
	}
	_ = into.Symlink(target, b.name) // Windows may refuse: what needs the link is then listed as not rendered
	return nil
}

// moved returns the place of a file in a copy of the repository.
func (r *Repository) moved(name, dir string) string {
	below, _ := filepath.Rel(r.root, name)
	return filepath.Join(dir, below)
}
