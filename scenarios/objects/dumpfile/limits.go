package dumpfile

import (
	"fmt"
	"io"
	"io/fs"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// The limits of a dump. Kubernetes supports 150,000 pods (kubernetes.io/docs/setup/best-practices/cluster-large), and etcd takes objects of
// 1.5 MiB (etcd.io/docs/v3.5/dev-guide/limit).
const (
	mostBytes   = 8 << 30 // of all files, unpacked
	mostKept    = 2 << 30 // of all objects as compact JSON
	mostZipped  = 512 << 20
	mostObjects = 2_000_000
	mostKinds   = 5_000
	mostSkipped = 10_000
	longest     = 16 << 20 // an object or a line
	mostLayers  = 4        // archives and compressions around each other
	mostAliased = 64 << 20 // the JSON that YAML aliases add

	// What may lie between two objects, apart from logs. Filler would take minutes to reach mostBytes.
	mostFillerBytes     = 4 * longest
	mostFillerDocuments = 100_000
)

// The footprints above which memory matters more than time. Decoding multiplies what the entries take.
const (
	largeToRead   = 256 << 20
	largeToDecode = 30 << 20
)

// footprint estimates the bytes that the objects take before they are decoded.
func (r *Reader) footprint() int64 {
	const perEntry = 256
	return r.kept + perEntry*int64(len(r.entries)+r.waiting)
}

// isKnownTooLarge reports whether a stream is a file whose size already exceeds the limit.
func isKnownTooLarge(in io.Reader) bool {
	file, is := in.(fs.File)
	if !is {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Size() > mostBytes
}

// tooLarge is the error of a limit. It ends the reading even in a folder, unless it is about one file.
type tooLarge string

func (t tooLarge) Error() string { return string(t) }

func (t tooLarge) isAboutOneFile() bool { return t == errTooLong || t == errFiller }

var (
	errTooLong  = tooLarge(fmt.Sprintf("an object or a line has more than %d MiB", longest>>20))
	errUnpacked = tooLarge(fmt.Sprintf("it has more than %d GiB when unpacked", mostBytes>>30))
	errFiller   = tooLarge(fmt.Sprintf("it has more than %d MiB or %s documents in a row without a Kubernetes object",
		mostFillerBytes>>20, words.Thousands(mostFillerDocuments)))
)

// spend counts bytes that stay in memory, and checks the limits.
func (r *Reader) spend(bytes int) error {
	objects := len(r.entries) + r.waiting
	switch r.kept += int64(bytes); {
	case r.kept > mostKept:
		return tooLarge(fmt.Sprintf("its objects have more than %d GiB", mostKept>>30))
	case objects > mostObjects || r.repeated > mostObjects:
		return tooLarge("it has more than " + words.Thousands(mostObjects) + " objects")
	case len(r.skipped)+len(r.failedLists) > mostSkipped:
		return tooLarge("more than " + words.Thousands(mostSkipped) + " of its objects cannot be read")
	case len(r.listed) > mostKinds:
		return tooLarge("it has more than " + words.Thousands(mostKinds) + " kinds")
	case r.yaml.aliased > mostAliased:
		return tooLarge(fmt.Sprintf("its YAML aliases expand to more than %d MiB", mostAliased>>20))
	case r.footprint() > largeToRead:
		source.OnLargeInput()
	}
	return nil
}

func (r *Reader) skip(p source.Problem) error {
	r.skipped = append(r.skipped, p)
	return r.spend(0)
}

// counted is data that counts towards mostBytes.
type counted struct {
	io.Reader
	by *Reader
}

func (c *counted) Read(p []byte) (int, error) {
	n, err := c.Reader.Read(p)
	if c.by.read += int64(n); c.by.read > mostBytes {
		return 0, errUnpacked
	}
	return n, err
}

// filler counts what a file has had since its last object.
type filler struct{ bytes, documents int }

// watched is a text that fails after too much filler.
type watched struct {
	io.Reader
	since *filler
}

func (w watched) Read(p []byte) (int, error) {
	if w.since.bytes > mostFillerBytes || w.since.documents > mostFillerDocuments {
		return 0, errFiller
	}
	n, err := w.Reader.Read(p)
	w.since.bytes += n
	return n, err
}
