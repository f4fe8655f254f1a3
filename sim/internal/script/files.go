package script

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/imageref"
	"statefulsim/scenarios/software/shell"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume/files"
)

// usersErrors are the errors of files that a script can cause. Others come from this computer, and stop the run.
var usersErrors = []error{fs.ErrNotExist, fs.ErrExist, fs.ErrInvalid, syscall.EISDIR, syscall.ENOTDIR, syscall.ENAMETOOLONG, syscall.ENOTEMPTY, syscall.EINVAL}

// plain returns the cause of an error without the path on this computer.
func plain(err error) error {
	if err == nil {
		return nil
	}
	for _, known := range usersErrors {
		if errors.Is(err, known) {
			return lowerCase{known}
		}
	}
	panic(err)
}

// lowerCase is an error of the system with the same text on all systems.
type lowerCase struct{ error }

func (l lowerCase) Error() string { return strings.ToLower(l.error.Error()) }
func (l lowerCase) Unwrap() error { return l.error }

// imageDirectories exist in most images; emptyDirectories have no files there.
var (
	imageDirectories = append([]string{"/root", "/home", "/opt", "/srv"}, emptyDirectories...)
	emptyDirectories = []string{"/tmp", "/mnt", "/var/tmp", "/var/backups"}
)

// knows reports whether a file that is missing here is missing in a real container too. The image may have files of its own, a database has
// them in the claims of its set, and containers that are not simulated write files, too.
func (p *Program) knows(file string) bool {
	file = p.absolute(file)
	if p.made[file] || p.unwritten(file) {
		return false
	}
	if p.env.lacks(file) != "" {
		return true
	}
	mount := p.mountOf(file)
	if mount.Name != "" {
		return p.Self().Set.Name == "" && p.share(file) == "" && p.once("volume "+mount.Name, func() bool { return p.knowsVolume(mount.Name) })
	}
	return slices.ContainsFunc(emptyDirectories, func(dir string) bool { return within(dir, file) }) || strings.HasPrefix(file, "/dev/") || p.isPlain() && !topDirectories[strings.Split(file+"/", "/")[1]]
}

// isPlain reports whether the image is one of Docker's official ones, which have no other directories below / than these.
func (p *Program) isPlain() bool {
	self := p.Self()
	name := strings.TrimPrefix(strings.TrimPrefix(imageref.Parse(self.Image()).Repository, "docker.io/"), "library/")
	return slices.Contains([]string{"mysql", "mariadb", "postgres", "mongo", "alpine", "debian", "ubuntu", "busybox", "bash"}, name)
}

// topDirectories are the directories below / that these images have: those of Linux (refspecs.linuxfoundation.org/FHS_3.0), and a few of databases.
var topDirectories = map[string]bool{"bin": true, "boot": true, "dev": true, "etc": true, "home": true, "lib": true, "lib32": true, "lib64": true, "media": true, "mnt": true,
	"opt": true, "proc": true, "root": true, "run": true, "sbin": true, "srv": true, "sys": true, "tmp": true, "usr": true, "var": true,
	"data": true, "docker-entrypoint-initdb.d": true}

// knowsVolume reports whether only scripts write to a volume.
func (p *Program) knowsVolume(name string) bool {
	spec := p.Self().Pod.Spec
	if !slices.ContainsFunc(spec.Volumes, func(v corev1.Volume) bool {
		return v.Name == name && (v.EmptyDir != nil || v.PersistentVolumeClaim != nil || v.Ephemeral != nil)
	}) {
		return false
	}
	return !slices.ContainsFunc(slices.Concat(spec.InitContainers, spec.Containers), func(c corev1.Container) bool {
		mounts := slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == name && !m.ReadOnly })
		return mounts && slices.ContainsFunc(p.beside, func(e Environment) bool {
			other := &Program{env: e}
			return e.Container == c.Name && !other.uses(e.Command, databaseTools) && !other.uses(e.Command, storeTools)
		})
	})
}

// Mounted returns the disk behind a path, which can be relative to the working directory, and the path of the file on this computer. Directories
// that images have exist, and those in which volumes are mounted.
func (p *Program) Mounted(file string) (on workload.Disk, real string) {
	p.mountPoints()
	p.spend(5*shell.Step+4*shell.Element*len(p.absolute(file)), 1)
	file = p.absolute(file)
	for _, dir := range imageDirectories {
		if file == dir || strings.HasPrefix(file, dir+"/") {
			_, made := p.Host.Mounted(dir)
			_ = files.MkdirAll(made, 0o755) // an error shows when the file is used
		}
	}
	return p.Host.Mounted(file)
}

// mountPoints creates the directories of the container in which volumes are mounted, with those above them, as its runtime does
// (opencontainers/runc libcontainer/rootfs_linux.go:createMountpoint).
func (p *Program) mountPoints() {
	if p.mounts {
		return
	}
	p.mounts = true
	spec := p.container()
	if spec == nil {
		return
	}
	for _, m := range spec.VolumeMounts {
		at := path.Clean("/" + m.MountPath)
		if p.mountOf(path.Dir(at)).Name != "" { // that volume's directory exists
			continue
		}
		if _, file := p.env.File(at); file {
			at = path.Dir(at)
		}
		_, above := p.Host.Mounted(path.Dir(at))
		_ = files.MkdirAll(filepath.Join(above, path.Base(at)), 0o755) // an error shows when the file is used
	}
}

func (p *Program) absolute(file string) string {
	if !path.IsAbs(file) {
		file = path.Join("/", p.dir, file)
	}
	return path.Clean(file)
}

// changeDirectory is cd.
func changeDirectory(c *call) {
	to := c.value("HOME")
	if dirs := operands(c.args); len(dirs) > 0 {
		to = dirs[0]
	}
	if to = cmp.Or(to, "/root"); to == "-" {
		to = c.value("OLDPWD")
	}
	if c.p.expect(to); !c.p.isDirectory(to) {
		c.failBy(1, onFile(to, trace.NoDirectory{Path: c.p.absolute(to)}))
		return
	}
	c.assign("OLDPWD", c.p.absolute("."), false)
	c.p.dir = c.p.absolute(to)
	c.done(stream{}, 0)
}

// create makes an empty file.
func (p *Program) create(file string) error {
	if strings.HasPrefix(file, "/dev/") {
		return nil
	}
	p.expect(path.Dir(file))
	on, real := p.Mounted(file)
	if err := cmp.Or(p.mayChange(file), on.Fault(true)); err != nil {
		return err
	}
	err := p.save(file, real, nil, false)
	p.keeps(file, nil)
	return err
}

// write writes a file after the time that its size takes.
func (p *Program) write(file string, content stream, adds bool, done func(error)) {
	if strings.HasPrefix(file, "/dev/") {
		done(nil)
		return
	}
	p.expect(path.Dir(file))
	on, real := p.Mounted(file)
	finish := func() {
		if p.Ended() {
			return
		}
		err := cmp.Or(p.mayChange(file), on.Fault(true))
		if err == nil && !adds {
			err = p.save(file, real, nil, false)
		}
		if err == nil {
			content, full := fitted(on, content)
			err = cmp.Or(p.save(file, real, content.data, adds), full)
			p.fillsNode(file, content)
			p.keepsWritten(file, content, adds)
		}
		done(err)
	}
	if content.paced || len(content.data) == 0 {
		finish()
		return
	}
	on.Transfer(content.size(), finish)
}

// save writes a file on this computer, which has the time of the run then.
func (p *Program) save(file, real string, data []byte, adds bool) error {
	if _, err := files.Stat(filepath.Dir(real)); errors.Is(err, fs.ErrNotExist) {
		return trace.NoDirectory{Path: path.Dir(p.absolute(file))}
	}
	before, size := 0, block+len(data)
	if info, err := files.Stat(real); err == nil {
		before = block + int(info.Size())
		size += int(info.Size()) * boolean(adds)
	}
	if !p.holds(size <= mostMemory, tooMuchMemory) || !p.stores(size-before) || !p.handles(data) {
		return errGivenUp
	}
	return plain(cmp.Or(writeFile(real, data, adds), files.Chtimes(real, p.Time(), p.Time())))
}

// date gives a file the time at which its content was written.
func (p *Program) date(file string, at time.Time) {
	_, real := p.Mounted(file)
	_ = files.Chtimes(real, at, at) // there may be none, as with /dev/null
}

// rename moves a file on this computer.
func rename(real, to string) error { return plain(files.Rename(real, to)) }

// writeFile replaces a file, or adds to it.
func writeFile(name string, data []byte, adds bool) error {
	if !adds {
		return files.WriteFile(name, data, 0o644)
	}
	file, err := files.OpenFile(name, files.Append, 0o644)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	return errors.Join(err, file.Close())
}

// read reads a file, after the time that its size takes.
func (p *Program) read(file string, done func(stream, error)) {
	content, err := p.content(file)
	if p.Ended() {
		return
	}
	if err != nil || len(content.data) == 0 {
		done(content, err)
		return
	}
	on, _ := p.Mounted(file)
	on.Transfer(content.size(), func() { done(content, on.Fault(false)) })
}

// content returns what is in a file.
func (p *Program) content(file string) (stream, error) {
	if strings.HasPrefix(file, "/dev/") {
		return stream{}, nil
	}
	if p.account().Excess != "" {
		return stream{}, errGivenUp
	}
	if text, is := p.env.File(file); is {
		p.spend(len(text), 1)
		return stream{data: []byte(text)}, nil
	}
	if file == "" { // POSIX, Base Definitions, 4.16: an empty path names nothing
		return stream{}, plain(fs.ErrNotExist)
	}
	_, real := p.Mounted(file)
	data, err := files.ReadFile(real)
	if !p.handles(data) {
		return stream{}, errGivenUp
	}
	return stream{data: data}, plain(err)
}

func (p *Program) isDirectory(file string) bool {
	_, real := p.Mounted(file)
	info, err := files.Stat(real)
	return err == nil && info.IsDir() && file != ""
}

// list returns the paths of the files in a directory that match a pattern, sorted by name.
func (p *Program) list(dir, pattern string) (found []string) {
	for _, name := range p.entries(dir) {
		if is, _ := path.Match(pattern, name); is && !strings.HasPrefix(name, ".") {
			found = append(found, path.Join(dir, name))
		}
	}
	return found
}

// modified returns when a file was written last, and for a directory when the last file in it was. It is zero if there is none. What no script has written is as old
// as the run.
func (p *Program) modified(file string) (at time.Time) {
	began := p.Time().Add(-p.Now())
	if _, is := p.env.File(file); is {
		return began
	}
	_, real := p.Mounted(file)
	info, err := files.Stat(real)
	if err != nil || file == "" {
		return at
	}
	if !info.IsDir() {
		at = info.ModTime()
	} else {
		for _, name := range p.entries(file) {
			if in := p.modified(path.Join(file, name)); in.After(at) {
				at = in
			}
		}
	}
	if at.IsZero() || at.After(p.Time()) { // another program has written it, by the clock of this computer
		return began
	}
	return at
}

// weight returns the size of a file.
func (p *Program) weight(file string) int64 {
	content, _ := p.content(file)
	return content.room()
}
