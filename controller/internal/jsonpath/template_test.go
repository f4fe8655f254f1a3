package jsonpath

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTemplates(t *testing.T) {
	var list any
	require.NoError(t, json.Unmarshal([]byte(`{"items":[{"name":"a","ports":[1,2]},{"name":"b","x.y":true}]}`), &list))
	for text, want := range map[string]string{
		`{.items[*].name}`:                                 "a b",
		`ports: {$.items[0].ports}{.missing}!`:             "ports: [1,2]!",
		`{.items[?(@.name=="b")].x\.y}`:                    "true",
		`{range .items[*]}{.name}{"}\t"}{'\n'}{end}`:       "a}\t\nb}\t\n",
		`{range .items[*]}{range .ports[*]}{@},{end}{end}`: "1,2,",
	} {
		template, err := ParseTemplate(text)
		require.NoError(t, err, text)
		require.Equal(t, want, template.Print(list), text)
	}
	for _, text := range []string{"{.a", "{end}", "{range .a}", "{..a}", "{a}", `{"a}`} {
		_, err := ParseTemplate(text)
		require.Error(t, err, text)
	}
}
