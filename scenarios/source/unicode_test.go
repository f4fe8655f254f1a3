package source

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func TestConcatenatedFilesInEveryEncoding(t *testing.T) {
	files := []string{"a: é，😀\n\nb: |\n  \ufeffstays\n", "---\nc: '}\ufeff'\n", `{"d": 1}`, "{}\n", "", "e: ，"}
	want := strings.Join(files, "")
	for _, in := range []encoding.Encoding{
		unicode.UTF8,
		unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
		utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM),
	} {
		for _, mark := range []string{"", "\ufeff"} {
			for _, lineEnd := range []string{"\n", "\r\n", "\r"} {
				data, err := in.NewEncoder().Bytes([]byte(strings.ReplaceAll(mark+strings.Join(files, mark), "\n", lineEnd)))
				require.NoError(t, err)
				require.False(t, IsBinary(data))
				require.Equal(t, want, string(ToUTF8(data)), "%v %q %q", in, mark, lineEnd)
				streamed, err := io.ReadAll(NewReader(iotest.OneByteReader(bytes.NewReader(data))))
				require.NoError(t, err)
				require.Equal(t, want, string(streamed), "%v %q %q", in, mark, lineEnd)
			}
		}
	}
}

func TestReaderKeepsAnEarlyError(t *testing.T) {
	text, err := io.ReadAll(NewReader(iotest.TimeoutReader(strings.NewReader("a"))))
	require.Equal(t, "a", string(text))
	require.ErrorIs(t, err, iotest.ErrTimeout)
}

func TestOffsetIn(t *testing.T) {
	data := []byte("\ufeffa\r\nb\r\n\ufeffc\rd")
	for _, letter := range "abcd" {
		require.Equal(t, bytes.IndexRune(data, letter), OffsetIn(data, bytes.IndexRune(ToUTF8(data), letter)))
	}
}
