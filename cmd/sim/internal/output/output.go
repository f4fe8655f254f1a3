// Package output writes the files that the user asks for. It never leaves one half-written, and never overwrites
// one that the command reads.
package output

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"

	"statefulsim/controller/words"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/view/termtext"
)

// File is a file that the user wants to have written. It has a temporary name until it is complete, so that it is never seen half-written, and a
// previous file survives if the command fails. Stdout, pipes and devices are written directly.
type File struct {
	option   string // the option that named it
	named    string
	place    string // the final path; "" if it is written directly
	replaces bool   // the file exists already
	part     *os.File
	disk     Disk
}

// Disk is where an output may be: anywhere, or in a confined.Root.
type Disk interface {
	Stat(name string) (fs.FileInfo, error)
	OpenFile(name string, flag int, perm fs.FileMode) (*os.File, error)
	Rename(from, to string) error
}

// Anywhere is the Disk without restrictions. Its methods are those of package os.
type Anywhere struct{}

func (Anywhere) Stat(name string) (fs.FileInfo, error) { return os.Stat(name) }
func (Anywhere) Rename(from, to string) error          { return os.Rename(from, to) }
func (Anywhere) OpenFile(name string, flag int, perm fs.FileMode) (*os.File, error) {
	return os.OpenFile(name, flag, perm)
}

// streams are the files that are open already, by the names under which programs can open them. They stay open.
var streams = map[string]*os.File{Stdout: os.Stdout, "/dev/stderr": os.Stderr}

// Stdout is the file name of standard output, on every system.
const Stdout = "/dev/stdout"

// New prepares to write a file that the user named with an option. It fails before any run if the file cannot be written. Symbolic links are
// kept. sources are files that the command reads, which it refuses to overwrite.
func New(option, file string, sources ...string) (*File, error) {
	return NewOn(Anywhere{}, option, file, sources...)
}

// NewOn is New for a file that must be on a certain Disk.
func NewOn(on Disk, option, file string, sources ...string) (*File, error) {
	o := &File{option: option, named: file, disk: on}
	is, missing := on.Stat(file)
	var err error
	switch {
	case streams[file] != nil:
		o.part = streams[file]
		return o, nil
	case file == "" || os.IsPathSeparator(file[len(file)-1]):
		return nil, fmt.Errorf("%s takes the name of a file, not %q", option, file)
	case errors.Is(missing, fs.ErrNotExist):
	case missing != nil:
		return nil, o.failed(missing)
	case is.IsDir():
		return nil, fmt.Errorf("%s writes a file, and %s is a directory; name another", option, termtext.Harmless(file))
	case !is.Mode().IsRegular():
		o.part, err = o.disk.OpenFile(file, os.O_WRONLY, 0)
		return o, o.failed(err)
	default:
		if err := Spare(option, file, is, sources); err != nil {
			return nil, err
		}
		o.replaces = true
	}
	o.place = confined.Resolve(file)
	if o.part, err = o.begin(); err != nil {
		return nil, o.failed(err)
	}
	if o.replaces {
		giveTo(o.part, is)
		_ = o.part.Chmod(is.Mode().Perm()) // Windows has no such permissions
	}
	return o, nil
}

// Spare returns an error if a file to write is one that the command reads, or one that its own output goes to.
func Spare(option, file string, is fs.FileInfo, sources []string) error {
	if !is.Mode().IsRegular() {
		return nil // there is no content to lose
	}
	for _, source := range sources {
		if read, err := os.Stat(source); err == nil && os.SameFile(is, read) {
			return fmt.Errorf("%s would write over %s, which the command reads; name another file", option, termtext.Harmless(file))
		}
	}
	for _, stream := range []*os.File{os.Stdout, os.Stderr} {
		if to, err := stream.Stat(); err == nil && os.SameFile(is, to) {
			return fmt.Errorf("%s would take the place of %s, which %s goes to; name another file", option, termtext.Harmless(file), filepath.Base(stream.Name()))
		}
	}
	return nil
}

// begin creates the temporary file in the directory of the final one. If the directory is not writable but the existing file is, it uses the system's
// directory for temporary files.
func (o *File) begin() (*os.File, error) {
	if o.replaces {
		old, err := o.disk.OpenFile(o.place, os.O_WRONLY, 0)
		if err != nil {
			return nil, err
		}
		old.Close()
	}
	name := filepath.Join(filepath.Dir(o.place), fmt.Sprintf(".sim-%x.part", rand.Uint64()))
	part, err := o.disk.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o666)
	if err != nil && o.replaces {
		return os.CreateTemp("", "sim-*.part")
	}
	return part, err
}

// Replaces reports whether the file exists already.
func (o *File) Replaces() bool { return o.replaces }

// Direct reports whether the file is a stream, a pipe or a device, so that nothing written can be taken back.
func (o *File) Direct() bool { return o.place == "" }

// Part returns the open file, for content that is written before Finish.
func (o *File) Part() *os.File { return o.part }

// Finish calls fill to write the file, and then moves it to its final name.
func (o *File) Finish(fill func(io.Writer) error) error {
	out := bufio.NewWriter(o.part)
	err := fill(out)
	if err == nil {
		err = out.Flush()
	}
	if streams[o.named] == nil {
		err = cmp.Or(err, o.part.Close())
	}
	if err == nil && o.place != "" {
		err = o.rename()
	}
	if err != nil && o.place != "" {
		os.Remove(o.part.Name())
	}
	o.part = nil
	return o.failed(err)
}

// rename moves the complete file to its final place. If the old file cannot be replaced, for example because it is a mount point, it is overwritten.
func (o *File) rename() error {
	err := o.disk.Rename(o.part.Name(), o.place)
	if err == nil || !o.replaces {
		return err
	}
	from, err := os.Open(o.part.Name())
	if err != nil {
		return err
	}
	defer os.Remove(from.Name())
	defer from.Close()
	to, err := o.disk.OpenFile(o.place, os.O_WRONLY|os.O_TRUNC, 0)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return cmp.Or(err, to.Close())
}

// Discard deletes the temporary file. After Finish, or without an output, it does nothing.
func (o *File) Discard() {
	if o == nil || o.part == nil || streams[o.named] != nil {
		return
	}
	o.part.Close()
	if o.place != "" {
		os.Remove(o.part.Name())
	}
}

// failed returns the error for a file that could not be written, or nil.
func (o *File) failed(err error) error {
	var refused syscall.Errno
	switch {
	case err == nil:
		return nil
	case errors.Is(err, syscall.EPIPE):
		return err
	case errors.As(err, &refused): // leave out the temporary name, which means nothing to users
		fix := "name another file"
		if refused == syscall.ENOSPC || refused == syscall.EDQUOT {
			fix = "free some space there or " + fix
		}
		return fmt.Errorf("%s cannot write %s: %w; %s", o.option, termtext.Harmless(o.named), refused, fix)
	}
	return fmt.Errorf("%s %s: %w", o.option, termtext.Harmless(o.named), err)
}

// Write writes a whole file.
func Write(option, file string, sources []string, fill func(io.Writer) error) error {
	o, err := New(option, file, sources...)
	if err != nil {
		return err
	}
	return o.Finish(fill)
}

// WritePrivately is Write for a file with secrets, which only its owner may read.
func WritePrivately(option, file string, fill func(io.Writer) error) error {
	o, err := New(option, file)
	if err != nil {
		return err
	}
	if o.place != "" {
		_ = o.part.Chmod(0o600) // Windows has no such permissions
	}
	return o.Finish(fill)
}

// WriteNew writes a page to a file that must not exist yet, unless force is set.
func WriteNew(file string, page []byte, force bool, sources []string) error {
	if !force && Exists(file) {
		return fmt.Errorf("%s exists already; choose another name, or --force", words.Quoted(file))
	}
	return Write("-o", file, sources, func(w io.Writer) error {
		_, err := w.Write(page)
		return err
	})
}

// Exists reports whether a file exists whose content would be lost.
func Exists(file string) bool {
	is, err := os.Stat(file)
	return err == nil && is.Mode().IsRegular()
}
