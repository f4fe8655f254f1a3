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

func TestHarmlessFixIsPreferred(t *testing.T) {
	harms := []Harm{{Cause: Cause{Kind: Spread}, Effect: Short, Changes: []Change{{Says: "restart"}, {Says: "grow"}}}}
	_, err := Mend("drain", harms, func(changes []Change) ([]Harm, error) {
		if changes[0].Says == "restart" {
			return []Harm{{Cause: Cause{Kind: DataNotKept}, Effect: LosesData, losses: []loss{{early: true}}}}, nil
		}
		return nil, nil
	})
	assert.NoError(t, err)
	assert.Equal(t, &Remedy{Changes: []Change{{Says: "grow"}}}, harms[0].Remedy)
}

func TestAnEndlessChangeDoesNotSpoilOthers(t *testing.T) {
	var harms []Harm
	for _, name := range []string{"hangs", "works"} {
		cause := Cause{Of: Subject{Name: name}}
		harms = append(harms, Harm{Cause: cause, Effect: Blocks, Changes: []Change{{Says: name}}})
	}
	_, err := Mend("drain", harms, func(changes []Change) ([]Harm, error) {
		if changes[0].Says == "hangs" {
			return nil, ErrEndless
		}
		return nil, nil
	})
	assert.NoError(t, err)
	assert.Empty(t, harms[0].Remedy.Changes)
	assert.Len(t, harms[1].Remedy.Changes, 1)
}
