package narration

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDowntimeAddsWhatClientsDidNotSee(t *testing.T) {
	n, _ := narrate(t, parse(t, strings.Replace(mysql, "from: 60s", "from: 60s, until: 110s", 1)+`steps:
- {at: 70s, kill: the primary of mysql}
- {at: 120s, for: 60s, crash: every node}
`))
	assert.Regexp(t, `; 2 outages add up to `+n.Outcome.Figures[0].Value+`\.`, n.Outcome.Headline)
}

func TestOnDeleteUpdatesNoPod(t *testing.T) {
	text := strings.NewReplacer("replicas: 3", "replicas: 3\n    updateStrategy: {type: OnDelete}", "for: 4m", "for: 2m").Replace(mysql) + `steps:
- {at: 70s, kubectl: set image sts/mysql mysql=mysql:9}
`
	n, _ := narrate(t, parse(t, text))
	assert.Contains(t, n.Outcome.Headline, "No pod of mysql was updated")
	assert.Contains(t, n.Moments[len(n.Moments)-1].Text, "OnDelete")
	n, _ = narrate(t, parse(t, text+"- {at: 75s, kubectl: delete pod mysql-2}\n"))
	assert.Contains(t, n.Outcome.Headline, "2 of 3 pods of mysql were not updated")
}

func TestPowerIsRestoredToOneOfTwoNodes(t *testing.T) {
	n, _ := narrate(t, parse(t, strings.Replace(mysql, "for: 4m", "for: 90s", 1)+`steps:
- {at: 70s, crash: node node-a}
- {at: 70s, for: 10s, crash: node node-b}
`))
	var told []string
	for _, m := range n.Moments {
		told = append(told, m.Text)
	}
	assert.Contains(t, told, "Power is restored to node-b.")
}
