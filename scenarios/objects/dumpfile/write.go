package dumpfile

import (
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// Write writes a dump as a List in JSON, with one object in each line. Reading it gives the same objects.
func Write(w io.Writer, d *lang.Dump) error {
	data, err := json.Marshal(headerOf(d))
	if err != nil {
		return err
	}
	before := fmt.Sprintf(`{"apiVersion":"v1","kind":"List",%q:%s,"items":[`, ownKey, data)
	for _, obj := range d.Objects {
		if data, err = json.Marshal(obj); err != nil {
			return err
		}
		if before += "\n{"; obj.GetObjectKind().GroupVersionKind().Empty() {
			before += fmt.Sprintf(`"kind":%q,"apiVersion":%q,`, kinds.Of(obj), kinds.Of(obj).GroupVersion())
		}
		if _, err := fmt.Fprintf(w, "%s%s", before, data[1:]); err != nil {
			return err
		}
		before = ","
	}
	_, err = io.WriteString(w, strings.TrimPrefix(before, ",")+"\n]}\n")
	return err
}

// WriteGzipped is Write with compression.
func WriteGzipped(w io.Writer, d *lang.Dump) error {
	packed, _ := gzip.NewWriterLevel(w, 3) // a valid level, three times as fast as the default
	return errors.Join(Write(packed, d), packed.Close())
}

// Pack returns a dump as one word, which the key from of a scenario can have in place of a file's name.
func Pack(d *lang.Dump) string {
	var b strings.Builder
	encoded := base64.NewEncoder(base64.StdEncoding, &b)
	if err := errors.Join(WriteGzipped(encoded, d), encoded.Close()); err != nil {
		panic(err) // every object of the API has a JSON form, and a strings.Builder takes every write
	}
	return source.Packed + b.String()
}

// Unpack reverses Pack.
func Unpack(word string) (*lang.Dump, error) {
	var r Reader
	if err := r.File("from", base64.NewDecoder(base64.StdEncoding, strings.NewReader(strings.TrimPrefix(word, source.Packed)))); err != nil {
		return nil, err
	}
	return r.Dump()
}
