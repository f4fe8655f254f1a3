package check

import (
	"fmt"
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
)

// Steps are made as values, so nothing else finds a default that is left out, or a target whose text means another one.
func TestStepsAreWhatTheirTextSays(t *testing.T) {
	b, err := New(t.Context(), os.DirFS("testdata"), ".", []string{"good.yaml"}, usual(Options{}))
	require.NoError(t, err)
	position := regexp.MustCompile(`Pos:source\.Pos\{[^}]*\}`)
	fields := func(do lang.Action) string { return position.ReplaceAllString(fmt.Sprintf("%#v", do), "") }
	require.NotEmpty(t, b.runs)
	for i := range b.runs {
		s, err := b.runs[i].in.base.scenario(&b.runs[i])
		require.NoError(t, err)
		steps := s.Steps
		s.Steps = nil
		for _, made := range steps {
			read, err := parser.Step(s, made.String())
			require.NoError(t, err)
			require.Equal(t, read[0].Name, made.Name)
			require.Equal(t, fields(read[0].Do), fields(made.Do))
			s.Steps = append(s.Steps, made)
		}
	}
}

func TestPartsOfAStepFollowEachOther(t *testing.T) {
	wait := lang.Step{After: 2, Do: lang.People{}}
	first := step{lang.Step{Name: "first", At: 10, Optional: true}, []lang.Step{wait, wait}}
	all, err := flatten([]step{first, {lang.Step{Follows: []string{"first"}, After: 5}, []lang.Step{wait}}}, nil)
	require.NoError(t, err)
	require.Equal(t, []lang.Step{
		{Name: "step 1.1", At: 12, Optional: true, Do: wait.Do},
		{Name: "step 1.2", Follows: []string{"step 1.1"}, After: 2, Optional: true, Do: wait.Do},
		{Name: "step 2.1", Follows: []string{"step 1.1", "step 1.2"}, After: 7, Do: wait.Do},
	}, all)
}
