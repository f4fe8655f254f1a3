package narration

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSentencesNameTheirCluster(t *testing.T) {
	n, _ := narrate(t, parse(t, strings.Replace(mysql, "from: 60s", "from: 60s, fallback: west, fallbackAfter: 20s", 1)+`clusters: {east: {}, west: {}, hub: {inherits: false}}
steps:
- {at: 70s, in: west, kill: mysql-2}
- {at: 80s, for: 5s, partition: {from: cluster east, to: cluster west}}
- {at: 90s, crash: cluster east}`))
	all := texts(n)
	assert.Equal(t, []string{"In west, mysql-2 crashes.", "In west, mysql-2 is Ready again.", "The link between east and west is cut.",
		"The link between east and west is restored.", "The cluster east loses power, control plane included."}, all[2:7])
	assert.Contains(t, all, "The client “shop” gives up on east and fails over to west.")
	assert.Regexp(t, `^\d+ confirmed writes were lost: only east has them\. mysql was not writable for 2\d s\.$`, n.Outcome.Headline)
}

// A lost cluster is no downtime for the clients of another.
func TestDowntimeIsThatOfClients(t *testing.T) {
	n, _ := narrate(t, parse(t, mysql+"clusters: {east: {}, west: {}}\nsteps: [{at: 90s, crash: cluster west}]"))
	assert.Equal(t, "The cluster west is still down. In east, mysql stayed writable. Nothing was lost.", n.Outcome.Headline)
	assert.Equal(t, "none", n.Outcome.Figures[0].Value)
}
