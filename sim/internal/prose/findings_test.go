package prose

import (
	"encoding/json"
	"fmt"
	"maps"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// findings runs a command, and returns its exit code and its JSON, a line for each value, without the wording.
func findings(t *testing.T, program string, args []string) []string {
	cmd := exec.Command(program, append(args, "--format", "json")...)
	out, _ := cmd.Output()
	require.NotNil(t, cmd.ProcessState)
	all := []string{fmt.Sprint("exit code ", cmd.ProcessState.ExitCode())}
	for decoder := json.NewDecoder(strings.NewReader(string(out))); decoder.More(); {
		var document any
		require.NoError(t, decoder.Decode(&document))
		all = flatten(all, "", document)
	}
	return all
}

var (
	varies  = regexp.MustCompile(`\.(wallSeconds|traceSHA256)$`) // a trace has sentences
	letters = regexp.MustCompile(`\pL+`)
)

func flatten(lines []string, path string, value any) []string {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			lines = flatten(lines, path+"."+key, value[key])
		}
	case []any:
		for i, element := range value {
			lines = flatten(lines, fmt.Sprintf("%s[%d]", path, i), element)
		}
	case string:
		if !varies.MatchString(path) {
			lines = append(lines, path+" "+letters.ReplaceAllStringFunc(strings.ToLower(value), eitherWay))
		}
	default:
		if !varies.MatchString(path) {
			lines = append(lines, fmt.Sprint(path, " ", value))
		}
	}
	return lines
}

// eitherWay returns the same for a word and for its rewording.
func eitherWay(word string) string { return min(word, reword(word)) }
