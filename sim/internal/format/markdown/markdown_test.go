package markdown

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTextStaysText(t *testing.T) {
	for text, want := range map[string]string{
		"mysql-0: down for 2.9 s":       "mysql-0: down for 2.9 s",
		"at 2:29:58":                    "at 2:29:58",
		"a|b `c` *d* _e_ ~f~":           "a\\|b \\`c\\` \\*d\\* \\_e\\_ \\~f\\~",
		"<img src=x> &lt; $x$":          "&lt;img src=x&gt; &amp;lt; &#36;x&#36;",
		"![a](b)":                       `\!\[a\](b)`,
		"@team #123 GH-4":               "@<!-- -->team #<!-- -->123 GH-<!-- -->4",
		"https://example.com www.a.org": "https:<!-- -->//example.com www<!-- -->.a.org",
		"db.yaml:100:1 :a:b_c:":         `db.yaml:<!-- -->100:1 :<!-- -->a:<!-- -->b\_c:`,
		"one\n# two\x1b[2J\u202e":       `one\\u000a#<!-- --> two\\u001b\[2J\\u202e`,
	} {
		assert.Equal(t, want, Text(text))
	}
}

func TestLineBeginsNothing(t *testing.T) {
	for text, want := range map[string]string{
		"- a": `\- a`, "+ a": `\+ a`, "12. a": `12\. a`, "1) a": `1\) a`, "---": `\---`, "/close": `\/close`, "    a": "a", "> a": "&gt; a", "2.9 s": "2.9 s", "1 thing": "1 thing",
	} {
		assert.Equal(t, want, Line(text))
	}
}

func TestCodeCannotBeEnded(t *testing.T) {
	assert.Equal(t, "`a.yaml:1`", Code("a.yaml:1"))
	assert.Equal(t, "``` `a``b\\u000a ```", Code("`a``b\n"))
	assert.Empty(t, Code(""))
	assert.Equal(t, "````yaml\na\n```\n\\u001b</details>\n````\n", Block("yaml", "a\r\n```\n\x1b</details>\n"))
}

func written(t *testing.T, c *Comment) string {
	var out strings.Builder
	require.NoError(t, c.Write(&out))
	return out.String()
}

func TestComment(t *testing.T) {
	var c Comment
	c.Heading("a <b>")
	c.Table([][]string{{"only", "a head"}})
	c.Table([][]string{{"x", "y"}, {"a|b", "c"}})
	c.List(nil)
	c.FoldedBlock("empty", "text", "\n")
	c.FoldedList("</summary> *@a*", []string{"one"})
	assert.Equal(t, `### a &lt;b&gt;

| x | y |
| --- | --- |
| a\|b | c |

<details><summary>&lt;/summary&gt; *@<!-- -->a*</summary>

- one

</details>
`, written(t, &c))
}

func TestLongPartsAreCut(t *testing.T) {
	var c Comment
	c.Heading("verdict")
	c.FoldedBlock("long", "text", strings.Repeat("0123456789\n", 10000))
	c.Paragraph(strings.Repeat("x", 2*Limit))
	c.FoldedList("short", []string{"the end"})
	out := written(t, &c)
	assert.LessOrEqual(t, len(out), Limit)
	assert.Greater(t, len(out), Limit-100, "the room is used")
	assert.Regexp(t, "0123456789\n```\n\n\\*4,5[0-9]{2} more lines did not fit[^\n]*\n\n</details>\n", out)
	assert.Contains(t, out, "*1 more line did not fit")
	assert.Contains(t, out, "- the end\n")

	for range 1000 {
		c.FoldedList("another", []string{strings.Repeat("x", 100)})
	}
	assert.Equal(t, "*The report is too long for a comment.*\n", written(t, &c))
}
