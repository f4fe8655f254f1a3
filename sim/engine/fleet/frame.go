package fleet

import (
	"fmt"
	"io"
)

// Frame puts its length before a piece of Fleet.First, so that a worker knows where the piece ends.
func Frame(data []byte) []byte { return append(fmt.Appendln(nil, len(data)), data...) }

// ReadFrame reads what Frame has made, and nothing beyond it.
func ReadFrame(in io.Reader) ([]byte, error) {
	var length int
	if _, err := fmt.Fscanln(in, &length); err != nil {
		return nil, err
	}
	data := make([]byte, length)
	_, err := io.ReadFull(in, data)
	return data, err
}
