package guard

import "bytes"

// tail keeps what is written to it. Of very long output it keeps only the beginning, which says what went wrong, and the end.
type tail struct{ begin, end bytes.Buffer }

// mostOfEach is the number of bytes kept of the beginning, and of the end.
const mostOfEach = 256 << 10

func (t *tail) Write(p []byte) (int, error) {
	room := min(mostOfEach-t.begin.Len(), len(p))
	t.begin.Write(p[:room])
	t.end.Write(p[room:])
	if over := t.end.Len() - mostOfEach; over > mostOfEach {
		t.end.Next(over)
	}
	return len(p), nil
}

// text returns the output that was kept.
func (t *tail) text() []byte {
	if over := t.end.Len() - mostOfEach; over > 0 {
		t.end.Next(over)
		return append(append(t.begin.Bytes(), "\n…\n"...), t.end.Bytes()...)
	}
	return append(t.begin.Bytes(), t.end.Bytes()...)
}
