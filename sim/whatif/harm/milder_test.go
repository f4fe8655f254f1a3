package harm

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMilderHarm(t *testing.T) {
	ascending := [][]Harm{
		nil, {{Effect: Short}}, {{Effect: Blocks}}, {{Effect: Down, Seconds: 40}}, {{Effect: Down, Seconds: 400}},
		{{Effect: NoMajority, Lasts: true}}, {{Effect: LosesData}},
	}
	for i, a := range ascending {
		for j, b := range ascending {
			assert.Equal(t, i < j, milder(a, b), "%d and %d", i, j)
		}
	}
}
