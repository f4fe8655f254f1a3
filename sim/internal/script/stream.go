package script

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"

	"statefulsim/sim/internal/workload"
)

// stream is what one command passes to the next, or what is in a file.
type stream struct {
	data  []byte
	paced bool // writing it to a file takes no more time, because it was written while it was read
}

// Dump is the output of a program that copies a database.
type Dump struct {
	Tool     string
	Complete bool   // false: the connection broke before the end
	Unnamed  bool   `json:",omitempty"` // it does not name its database, so whoever loads it must
	Purges   string `json:",omitempty"` // it adds these transactions to those that the server has executed (Copy.GTIDs)
	Connects bool   `json:",omitempty"` // it names its databases, and goes there wherever the client is connected to
	Format   string `json:",omitempty"` // in which it was written; "" for SQL
	Version  int    `json:",omitempty"` // the major version of the tool, if its image shows it
	workload.Copy
}

// document is a dump or a part of a log. A file or a stream can have several, one after the other, as with cat.
type document struct {
	Dump *Dump         `json:",omitempty"`
	Log  *workload.Log `json:",omitempty"`
}

func (d document) encoded() []byte {
	text, err := json.Marshal(d)
	if err != nil {
		panic(err) // texts and numbers can always be marshalled
	}
	return append(text, '\n')
}

// documents returns what a stream contains. It ignores text that is neither a dump nor a log.
func (s stream) documents() (all []document) {
	for decoder := json.NewDecoder(bytes.NewReader(unzipped(s.data))); ; {
		var d document
		if decoder.Decode(&d) != nil {
			return all
		}
		if last := len(all) - 1; d.Log != nil && last >= 0 && all[last].Log != nil && follows(all[last].Log, d.Log) {
			all[last].Log.Changes = append(all[last].Log.Changes, d.Log.Changes...)
			continue
		}
		all = append(all, d)
	}
}

// dumps returns the dumps of a stream. Files to which a log is copied for hours have none, and are not read for that after each write.
func (s stream) dumps() (all []*Dump) {
	plain := unzipped(s.data)
	if !bytes.Contains(plain, []byte(`"Dump"`)) {
		return nil
	}
	for _, d := range (stream{data: plain}).documents() {
		if d.Dump != nil {
			all = append(all, d.Dump)
		}
	}
	return all
}

// follows reports whether a piece of a log continues another one.
func follows(l, next *workload.Log) bool {
	return l.Of == next.Of && l.Term == next.Term && l.First+uint64(len(l.Changes)) == next.First
}

// size returns how many bytes the stream stands for. Compression does not change it.
func (s stream) size() (bytes int64) {
	for _, d := range (stream{data: bare(s.data)}).dumps() {
		bytes += d.Bytes
	}
	return max(bytes, int64(len(s.data)))
}

// zipped compresses data. The result is the same each time.
func zipped(data []byte) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, err := w.Write(data)
	if err = errors.Join(err, w.Close()); err != nil {
		panic(err) // writing to memory cannot fail
	}
	return b.Bytes()
}

// unzipped decompresses data, if it is compressed. Of data that ends too early, it returns what is there.
func unzipped(data []byte) []byte {
	plain, _ := unpacked(data)
	return plain
}

// readAll reads data that may be far longer than it was when packed. It stops where a script has gone beyond its limit.
func readAll(r io.Reader) ([]byte, error) { return io.ReadAll(io.LimitReader(r, mostMemory+1)) }

// unpacked is like unzipped, and also reports whether the data is whole.
func unpacked(data []byte) (plain []byte, whole bool) {
	r, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return data, true
	}
	plain, err = readAll(r)
	return plain, err == nil
}
