package source

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// The Load functions return decoded text, for any parser. The Read functions return the bytes as they are stored, for
// callers that may write the file back. They stop one byte past the limit, and ReadText then decodes or refuses them.

// ErrDirectory is the error for a directory in place of a file.
var ErrDirectory = errors.New("this is a directory, not a file")

// tooLarge is the error for a file with more bytes than this.
type tooLarge int64

func (most tooLarge) Error() string {
	return fmt.Sprintf("the file is larger than %d MiB", int64(most)>>20)
}

// Load returns the text of a stream as ToUTF8 does, or an error if the stream has more than most bytes.
func Load(from io.Reader, most int64) ([]byte, error) {
	data, err := Read(from, most)
	if err != nil {
		return nil, err
	}
	return decoded(data, most)
}

// LoadFile is Load for a file that the user named, which may be a pipe. The error names the file.
func LoadFile(name string, most int64) ([]byte, error) {
	data, err := ReadFile(name, most)
	if err == nil {
		data, err = decoded(data, most)
	}
	if _, isNamed := errors.AsType[*fs.PathError](err); err != nil && !isNamed {
		err = &fs.PathError{Op: "read", Path: name, Err: err}
	}
	return data, err
}

// LoadFS is Load for a regular file in fsys.
func LoadFS(fsys fs.FS, name string, most int64) ([]byte, error) {
	data, err := ReadFS(fsys, name, most)
	if err != nil {
		return nil, err
	}
	return decoded(data, most)
}

func decoded(data []byte, most int64) ([]byte, error) {
	if int64(len(data)) > most {
		return nil, tooLarge(most)
	}
	return ToUTF8(data), nil
}

// Read returns the bytes of a stream, up to one more than most.
func Read(from io.Reader, most int64) ([]byte, error) {
	return io.ReadAll(io.LimitReader(from, most+1))
}

// ReadFile is Read for a file that the user named, which may be a pipe.
func ReadFile(name string, most int64) ([]byte, error) {
	return readFile(name, most, func([]byte) int { return int(most) })
}

// ReadScenario is ReadFile with the limit of a scenario.
func ReadScenario(name string) ([]byte, error) { return readFile(name, MaxBytes, ScenarioLimit) }

// readFile reads beyond most if limit allows more for a file that begins like this one.
func readFile(name string, most int64, limit func(beginning []byte) int) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return nil, ErrDirectory
	}
	data, err := Read(file, most)
	if err != nil || int64(len(data)) <= most {
		return data, err
	}
	rest, err := Read(file, int64(limit(data)-len(data)))
	return append(data, rest...), err
}

// ReadFS is Read for a file in fsys. The file must be regular, because a pipe that nobody named would block forever.
func ReadFS(fsys fs.FS, name string, most int64) ([]byte, error) {
	info, err := fs.Stat(fsys, name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("it is not a regular file")
	}
	file, err := fsys.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return Read(file, most)
}
