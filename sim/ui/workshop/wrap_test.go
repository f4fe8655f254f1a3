package workshop_test

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/sim/ui/workshop"
)

func TestWrap(t *testing.T) {
	require.Equal(t, []string{"A dead node", "keeps the", "disk"}, workshop.Wrap("A dead node keeps the disk", 11))
	require.Equal(t, []string{"把这件事告诉", "Kubernetes，让商", "店恢复写入。"}, workshop.Wrap("把这件事告诉 Kubernetes，让商店恢复写入。", 16))
	require.Equal(t, []string{"节点", "死", "了。"}, workshop.Wrap("节点死了。", 5), "no line begins with a full stop")
	require.Equal(t, []string{"", "a", "", "b"}, workshop.Wrap("\na\n\nb", 10))
	require.Equal(t, []string{"node.k", "uberne", "tes.io"}, workshop.Wrap("node.kubernetes.io", 6))
}

// Lines fit, and nothing but spaces is lost.
func TestWrapKeepsTheText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringOfN(rapid.RuneFrom([]rune("ab  节点，。（“é-")), 0, 60, -1).Draw(t, "text")
		width := rapid.IntRange(2, 30).Draw(t, "width")
		lines := workshop.Wrap(text, width)
		for _, line := range lines {
			require.LessOrEqual(t, ansi.StringWidth(line), width)
		}
		require.Equal(t, strings.ReplaceAll(text, " ", ""), strings.ReplaceAll(strings.Join(lines, ""), " ", ""))
	})
}
