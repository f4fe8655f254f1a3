package narration

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStoryTellsNamesakesApart(t *testing.T) {
	text, err := os.ReadFile("../../internal/world/testdata/namesakes.yaml")
	require.NoError(t, err)
	n, _ := narrate(t, parse(t, string(text)+`- {at: 70s, kill: the primary of shop/mysql}
- {at: 100s, kill: default/mysql-2}
- {at: 130s, kill: mysql-2}
`))
	story := strings.Join(texts(n), "\n")
	require.Regexp(t, `The primary shop/mysql-\d crashes`, story)
	require.NotContains(t, story, "default/")
	require.Contains(t, story, "\nmysql-2 crashes.")
	require.Contains(t, story, "blog/mysql-2, mysql-2 and shop/mysql-2 crash.")
}
