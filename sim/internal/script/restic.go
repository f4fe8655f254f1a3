package script

import (
	"path"
	"slices"
	"strings"

	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// repository returns where restic keeps its files in the object store. All kinds of repositories stand for it: s3:host/bucket/path, a path.
func (c *call) repository() (bucket, prefix string) {
	name, has := c.option("-r", "--repo")
	if !has {
		name = c.value("RESTIC_REPOSITORY")
	}
	if s3, is := strings.CutPrefix(name, "s3:"); is {
		_, s3, _ = strings.Cut(strings.TrimPrefix(strings.TrimPrefix(s3, "https://"), "http://"), "/")
		bucket, prefix, _ = strings.Cut(s3, "/")
		return bucket, path.Join(prefix, "data")
	}
	return "restic", path.Join(strings.Trim(strings.ReplaceAll(name, ":", "/"), "/"), "data")
}

// restic copies files to a repository and back. Each file has only its newest copy there, which is that of the snapshot "latest".
// Absolute paths keep their directories below the target of a restore, and the content of "." is at its top (internal/archiver/archiver.go:
// resolveRelativeTargets).
func restic(c *call) {
	at := slices.IndexFunc(c.args, func(a string) bool { return a == "backup" || a == "restore" || a == "dump" })
	if at < 0 {
		c.done(stream{}, 0)
		return
	}
	bucket, prefix := c.repository()
	files := c.operandsAfter(at)
	switch verb := c.args[at]; {
	case verb == "backup" && c.has("--stdin"):
		name, has := c.option("--stdin-filename")
		if !has {
			name = "stdin"
		}
		c.put(bucket, path.Join(prefix, name), c.in, c.end)
	case verb == "backup":
		var all []entry
		for _, name := range files {
			for _, file := range c.p.walk(name) {
				all = append(all, entry{at: spot{name: file}})
			}
		}
		if !slices.ContainsFunc(all, func(e entry) bool { return !c.p.unwritten(e.at.name) || !c.p.modified(e.at.name).IsZero() }) {
			c.resticFindsNothing(files)
			return
		}
		c.move(all, func(e entry) spot { return spot{bucket, path.Join(prefix, path.Clean("/"+e.at.name))} }, false, false, c.end, func(status int) { c.done(stream{}, status) })
	case verb == "restore":
		to, has := c.option("-t", "--target")
		if !has {
			c.fail(1, "please specify a directory to restore to (--target)")
			return
		}
		c.below(spot{bucket, prefix}, true, func(found []entry, err error) {
			if err != nil {
				c.end(err)
				return
			}
			c.move(found, func(e entry) spot { return spot{name: path.Join(to, e.name)} }, false, false, c.end, func(status int) { c.done(stream{}, status) })
		})
	case len(files) < 2:
		c.fail(1, "no file and no snapshot ID specified")
	default:
		c.p.ObjectStore().Get(bucket, path.Join(prefix, files[1]), func(_ volume.Object, data []byte, err error) {
			if err != nil {
				c.failBy(1, err)
				return
			}
			c.done(stream{data: data}, 0)
		})
	}
}

// resticFindsNothing ends a backup that has no files to copy.
func (c *call) resticFindsNothing(named []string) {
	switch {
	case c.open || slices.ContainsFunc(named, func(name string) bool { return !c.p.knows(name) }):
		c.unseen(trace.VerbDump, "what writes the files that restic copies is not simulated")
	case len(named) == 0:
		c.fail(1, "nothing to backup, please specify source files/dirs")
	default:
		c.fail(1, "there are no files in "+c.p.absolute(named[0]))
	}
}

// operandsAfter returns the arguments after the verb of restic that are neither options nor their values.
func (c *call) operandsAfter(verb int) (files []string) {
	valued := []string{"-r", "--repo", "--tag", "--host", "-H", "--exclude", "-e", "--password-file", "-p", "-t", "--target", "--include", "-i", "--stdin-filename", "--cache-dir", "-o"}
	for i := verb + 1; i < len(c.args); i++ {
		switch a := c.args[i]; {
		case slices.Contains(valued, a):
			i++
		case !strings.HasPrefix(a, "-"):
			files = append(files, a)
		}
	}
	return files
}
