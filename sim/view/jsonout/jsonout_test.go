package jsonout

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

type inner struct{ List []int }

type beside struct{ Other []string }

type outer struct {
	inner
	*beside
	Pointer, None *inner
	Lists         [][]int
	Pair          [1]inner
	Map           map[string][]int
	Any           any
	Raw           json.RawMessage
	Time          time.Time
	Empty         []int  `json:",omitempty"`
	Zero          []int  `json:",omitzero"`
	Cycle         *outer `json:"-"`
	cycle         *outer
}

func TestNoListIsNull(t *testing.T) {
	v := &outer{beside: &beside{}, Pointer: &inner{}, Lists: [][]int{nil, {1}}, Map: map[string][]int{"a": nil}, Any: map[string]any{"b": inner{}}}
	v.Cycle, v.cycle = v, v
	before, err := json.Marshal(v)
	require.NoError(t, err)

	text, err := Marshal(v)
	require.NoError(t, err)
	require.Equal(t, `{"List":[],"Other":[],"Pointer":{"List":[]},"None":null,"Lists":[[],[1]],"Pair":[{"List":[]}],"Map":{"a":[]},`+
		`"Any":{"b":{"List":[]}},"Raw":null,"Time":"0001-01-01T00:00:00Z"}`, string(text))

	after, err := json.Marshal(v)
	require.NoError(t, err)
	require.Equal(t, before, after, "the value itself is not changed")
}

type worded struct{ List []int }

func (w worded) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%#v", w.List), nil }

func TestTextIsMadeFromTheOriginal(t *testing.T) {
	text, err := Marshal([]worded{{}})
	require.NoError(t, err)
	require.Equal(t, `["[]int(nil)"]`, string(text))
}

func TestForms(t *testing.T) {
	var out strings.Builder
	require.NoError(t, Line(&out, []int(nil)))
	require.NoError(t, Line(&out, nil))
	require.NoError(t, Document(&out, map[string]any{"a<b": []int(nil)}))
	require.Equal(t, "[]\nnull\n{\n  \"a<b\": []\n}\n", out.String())
}
