package repo

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
)

const (
	maxChartBytes = 100 << 20 // unpacked, with dependencies (helm: pkg/chart/loader/archive, MaxDecompressedChartSize)
	entryBytes    = 4 << 10   // what each file or directory counts besides its content, which bounds their number
	maxChartDepth = 64        // directories and archives inside each other
)

var (
	errChartTooLarge = fmt.Errorf("the chart is larger than %d MiB when it is unpacked", maxChartBytes>>20)
	errChartTooDeep  = fmt.Errorf("the chart has links or archives that are nested more than %d deep", maxChartDepth)
	errChartDamaged  = errors.New("the archive of a chart is damaged")
)

// packedSubchart matches the files that helm would unpack (helm: pkg/chart/v2/loader/load.go, LoadFiles).
var packedSubchart = lazy.Regexp(`^(?:charts/[^/]+/)*charts/[^_./][^/]*\.tgz$`)

// parsedFiles are those that helm parses. It needs them in UTF-8, and they take a hundred times their size in memory.
var parsedFiles = lazy.Regexp(`^(?:charts/[^/]+/)*(?:Chart\.yaml|values\.yaml|values\.schema\.json)$`)

// chartReader collects the files of one chart, up to maxChartBytes.
type chartReader struct {
	files chartFiles
	size  int64
}

// readChart reads a directory or an archive.
func (r *Repository) readChart(root *confined.Root, at string) (*chartReader, error) {
	c := &chartReader{files: chartFiles{}}
	if r.isDir(at) {
		return c, c.directory(r, at, "", parseHelmIgnore(r.text(filepath.Join(at, ".helmignore"))))
	}
	archive, err := root.Open(at)
	if err != nil {
		return c, r.fileError(at, err)
	}
	defer archive.Close()
	return c, c.unpack("", archive)
}

// reserve counts an entry before it is read.
func (c *chartReader) reserve(name string, size int64) error {
	if c.size += min(size, maxChartBytes) + entryBytes + int64(len(name)); c.size > maxChartBytes {
		return errChartTooLarge
	}
	if c.size > maxChartBytes/4 { // below that, frequent collections cost more time than the memory is worth
		source.OnLargeInput()
	}
	if strings.Count(name, "/") > maxChartDepth {
		return errChartTooDeep
	}
	return nil
}

// directory adds a directory of the chart at top. Like helm, it follows links.
func (c *chartReader) directory(r *Repository, top, dir string, ignore helmIgnore) error {
	entries, err := r.Root.ReadDir(filepath.Join(top, dir))
	if err != nil {
		return r.fileError(filepath.Join(top, dir), err)
	}
	for _, e := range entries {
		name, whole := path.Join(dir, e.Name()), filepath.Join(top, dir, e.Name())
		isDir := leadsToDir(whole) || r.isDir(whole) // the system gives up on a loop of links before reserve does
		if e.Name() == ".git" || ignore.matches(name, isDir) {
			continue
		}
		var data []byte
		if !isDir {
			data, err = r.content(whole)
		}
		if err = cmp.Or(err, c.reserve(name, int64(len(data)))); err != nil {
			return err
		}
		if isDir {
			err = c.directory(r, top, name, ignore)
		} else {
			err = c.add(name, data)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// add adds a file. It unpacks a subchart, so that helm gets no file that sim has not seen.
func (c *chartReader) add(name string, data []byte) error {
	switch {
	case !fs.ValidPath(name) || strings.Contains(name, `\`): // helm would read it as another name
		return fmt.Errorf("the chart has a file with the invalid name %q", name)
	case len(data) > source.MaxBytes && parsedFiles.MatchString(name):
		return fmt.Errorf("%s is larger than %d MiB", name, source.MaxBytes>>20)
	case parsedFiles.MatchString(name):
		data = source.ToUTF8(data)
	case packedSubchart.MatchString(name):
		return c.unpack(name+".d", bytes.NewReader(data))
	}
	c.files[name] = data
	return nil
}

// unpack adds the files of an archive, in place of its one directory.
func (c *chartReader) unpack(into string, packed io.Reader) error {
	unzipped, err := gzip.NewReader(packed)
	if err != nil {
		return errChartDamaged
	}
	for archive := tar.NewReader(io.LimitReader(unzipped, maxChartBytes)); ; {
		head, err := archive.Next()
		if err == io.EOF {
			return nil
		} else if err != nil {
			return errChartDamaged
		}
		_, name, _ := strings.Cut(strings.ReplaceAll(head.Name, `\`, "/"), "/")
		name = strings.TrimPrefix(into+"/"+path.Clean(name), "/")
		if err := c.reserve(name, max(head.Size, 0)); err != nil {
			return err
		}
		if head.Typeflag != tar.TypeReg {
			continue
		}
		data := make([]byte, head.Size)
		if _, err := io.ReadFull(archive, data); err != nil {
			return errChartDamaged
		}
		if err := c.add(name, data); err != nil {
			return err
		}
	}
}

// largeFileFix names a file that helm 4 refuses, since its message does not (MaxDecompressedFileSize). It may be "".
func (f chartFiles) largeFileFix() string {
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if len(f[name]) > 5<<20 {
			return "helm 4 refuses files above 5 MiB: add " + words.Quoted(name) + " to .helmignore, or make it smaller"
		}
	}
	return ""
}

// pack writes the files as the archive of a chart. That is all that helm gets to see of the repository.
func (f chartFiles) pack(name string) error {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	zipped, _ := gzip.NewWriterLevel(file, gzip.NoCompression) // the level is valid
	archive := tar.NewWriter(zipped)
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if err == nil {
			err = archive.WriteHeader(&tar.Header{Name: "chart/" + name, Mode: 0o600, Size: int64(len(f[name]))})
		}
		if err == nil {
			_, err = archive.Write(f[name])
		}
	}
	return cmp.Or(err, archive.Close(), zipped.Close(), file.Close())
}
