// Package dumpfile reads and writes the files that hold a real cluster: a snapshot of sim, the output of kubectl get or kubectl cluster-info dump,
// a must-gather or a support bundle of troubleshoot.sh.
//
// A file is read as a stream, and each object becomes compact JSON. When all are known, their secrets get stand-ins, and they are decoded.
package dumpfile

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

var errCutOff = errors.New("it ends too early")

const (
	tarMagicAt = 257
	sniffed    = tarMagicAt + len("ustar") // how many bytes tell the format
)

// Reader collects the objects of a cluster from any number of files.
type Reader struct {
	Name     string            // of the dump; if it is "", that which a file of Write has
	Progress func(objects int) // may be nil

	entries     map[identity]*entry
	listed      map[kinds.Kind]bool // the kinds with objects, or with an empty list
	skipped     source.Problems
	strayLines  []source.Pos // those of skipped that hold no object, such as a shell prompt
	failedLists []failedList
	own         *header // of the file, if Write wrote it
	version     string  // of the API server
	hasOldLists bool    // with the key Items, as Go names it
	files       int
	read, kept  int64 // bytes
	waiting     int   // items whose kind comes at the end of their list
	repeated    int   // objects that were read before
	filler      filler
	yaml        converter
}

// Parse reads the content of one file.
func Parse(name string, data []byte) (*lang.Dump, error) {
	r := Reader{Name: name}
	if err := r.File(name, bytes.NewReader(data)); err != nil {
		return nil, err
	}
	return r.Dump()
}

// File reads a file that the user named, which may be an archive. The error has type source.Problems.
func (r *Reader) File(name string, in io.Reader) error {
	return failed(name, r.file(name, in, 0))
}

// Folder reads the YAML and JSON files in a folder and below it. It skips those that cannot be read. name is the folder's in messages.
func (r *Reader) Folder(name string, folder fs.FS) error {
	return failed(name, r.folder(name, folder, 0))
}

func failed(name string, err error) error {
	if err == nil {
		return nil
	}
	return source.Problems{problemOf(name, err)}
}

func problemOf(name string, err error) source.Problem {
	if all, are := errors.AsType[source.Problems](err); are {
		return all[0]
	}
	p := source.Problem{Pos: source.Pos{File: name}, What: "the file cannot be read: " + source.Cause(err).Error(), Cure: anew}
	switch _, large := errors.AsType[tooLarge](err); {
	case large:
		p.What, p.Cure = "the dump is too large: "+err.Error(), "sim snapshot writes only what the simulation needs"
	case errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, errCutOff):
		p.What, p.Cure = "the file is cut off", "copy it again, or take a new one"
	}
	return p
}

const anew = "name a file of sim snapshot, or the output of kubectl get -A -o yaml"

func (r *Reader) folder(name string, folder fs.FS, layers int) error {
	return fs.WalkDir(folder, ".", func(file string, _ fs.DirEntry, err error) error {
		whole := path.Join(name, file)
		if err != nil && file != "." {
			return r.tolerate(whole, err)
		} else if err != nil || !hasObjects(file) {
			return err
		}
		if info, err := fs.Stat(folder, file); err != nil || !info.Mode().IsRegular() { // a pipe would block
			return r.tolerate(whole, err)
		}
		in, err := folder.Open(file)
		if err != nil {
			return r.tolerate(whole, err)
		}
		defer in.Close()
		return r.tolerate(whole, r.file(whole, in, layers))
	})
}

// hasObjects reports whether a file among others may have objects. macOS adds a file ._NAME to each that it archives.
func hasObjects(file string) bool {
	extension := path.Ext(strings.TrimSuffix(strings.ToLower(file), ".gz"))
	return slices.Contains([]string{".yaml", ".yml", ".json"}, extension) && !strings.HasPrefix(path.Base(file), "._")
}

// tolerate notes the error of one file among others, and returns it only if the reading cannot go on.
func (r *Reader) tolerate(name string, err error) error {
	if limit, large := errors.AsType[tooLarge](err); large && !limit.isAboutOneFile() {
		return err
	} else if err != nil {
		r.skipped = append(r.skipped, problemOf(name, err))
	}
	return nil
}

// file tells the format by the first bytes.
func (r *Reader) file(name string, from io.Reader, layers int) error {
	if layers > mostLayers {
		return tooLarge(fmt.Sprintf("it is packed more than %d times", mostLayers))
	}
	in := bufio.NewReaderSize(from, 64<<10)
	start, err := in.Peek(sniffed)
	if err != nil && err != io.EOF {
		return err
	}
	begins := func(magic string) bool { return bytes.HasPrefix(start, []byte(magic)) }
	switch {
	case begins("\x1f\x8b"):
		unpacked, err := gzip.NewReader(in)
		if err != nil {
			return err
		}
		return r.file(name, &counted{unpacked, r}, layers+1)
	case err == nil && string(start[tarMagicAt:]) == "ustar":
		return r.tar(name, tar.NewReader(in), layers+1)
	case begins("PK\x03\x04"):
		return r.zip(name, in, layers+1)
	case isKnownTooLarge(from):
		return errUnpacked
	case source.IsBinary(start):
		return errors.New("it is neither text, nor gzip, tar or zip")
	}
	if about, is := errorsAbout(name); is {
		r.readErrors(name, about, start)
		return nil
	}
	if isBlank := err == io.EOF && len(bytes.TrimSpace(source.ToUTF8(start))) == 0; isBlank && name != r.Name {
		return r.readEmpty(name)
	}
	var text io.Reader = in
	if layers == 0 {
		text = &counted{in, r} // as what is unpacked already is
	}
	r.files, r.waiting, r.filler = r.files+1, 0, filler{}
	s := &stream{Reader: r, file: name, line: 1}
	s.in = bufio.NewReaderSize(watched{source.NewReader(text), &r.filler}, 64<<10)
	return s.documents()
}

func (r *Reader) tar(name string, archive *tar.Reader, layers int) error {
	for {
		h, err := archive.Next()
		if err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		if h.Size > mostBytes && layers > 1 { // it would have to be unpacked even to be skipped
			return errUnpacked
		}
		if file := name + "/" + h.Name; h.Typeflag == tar.TypeReg && hasObjects(file) {
			if err := r.tolerate(file, r.file(file, &counted{archive, r}, layers)); err != nil {
				return err
			}
		}
	}
}

func (r *Reader) zip(name string, in io.Reader, layers int) error {
	data, err := source.Read(in, mostZipped) // its index is at the end
	if err != nil {
		return err
	} else if len(data) > mostZipped {
		return tooLarge(fmt.Sprintf("a zip archive may have %d MiB", mostZipped>>20))
	}
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return err
	}
	var unpacked uint64
	for _, f := range archive.File {
		if hasObjects(f.Name) {
			unpacked += min(f.UncompressedSize64, mostBytes+1)
		}
	}
	if unpacked > mostBytes {
		return errUnpacked
	}
	for _, f := range archive.File {
		if !hasObjects(f.Name) {
			continue
		}
		in, err := f.Open()
		if err == nil {
			err = errors.Join(r.file(name+"/"+f.Name, &counted{in, r}, layers), in.Close())
		}
		if err := r.tolerate(name+"/"+f.Name, err); err != nil {
			return err
		}
	}
	return nil
}

// ReadFS reads a file or a folder. shown is its name in messages. The error has type source.Problems, unless the file cannot be opened.
func ReadFS(fsys fs.FS, name, shown string) (*lang.Dump, error) {
	r := Reader{Name: shown}
	info, err := fs.Stat(fsys, name)
	switch {
	case err != nil:
	case info.IsDir():
		if fsys, err = fs.Sub(fsys, name); err == nil {
			err = r.Folder(shown, fsys)
		}
	case !info.Mode().IsRegular(): // a pipe would block
		err = errors.New("it is no regular file")
	default:
		var in fs.File
		if in, err = fsys.Open(name); err == nil {
			defer in.Close()
			err = r.File(shown, in)
		}
	}
	if err != nil {
		return nil, err
	}
	return r.Dump()
}

// Stem returns a name for the scenario that begins from a dump of this name.
func Stem(name string) string {
	stem, _, _ := strings.Cut(path.Base(strings.ReplaceAll(name, `\`, "/")), ".")
	if stem = strings.ReplaceAll(strings.ToLower(stem), "_", "-"); !source.IsName(stem) {
		return "cluster"
	}
	return stem
}
