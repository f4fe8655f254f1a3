package html

import (
	"encoding/xml"
	"os"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// The README's picture is a recording of the page's own drawing. Its layout depends on the machine's fonts, so only -update makes it anew.
func TestReadmePicture(t *testing.T) {
	const file = "../../../../docs/failover.svg"
	p := pageWith(crash())
	if *update {
		script, err := os.ReadFile("testdata/record.js")
		require.NoError(t, err)
		b := open(t, browse(t), write(t, p))
		b.emulate("screen", "dark")
		b.Do(chromedp.EmulateViewport(860, 800))
		b.settled()
		require.NoError(t, os.WriteFile(file, []byte(js[string](b, string(script))), 0o644))
	}
	picture, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, xml.Unmarshal(picture, new(struct{})))
	require.Less(t, len(picture), 500_000)
	require.Contains(t, string(picture), p.runs[0].Outcome.Headline)
	for _, m := range p.runs[0].Moments {
		if m.At > p.runs[0].Start {
			require.Contains(t, string(picture), m.Text, "run this test with SIM_MUST_TEST=1 and -update")
		}
	}
}
