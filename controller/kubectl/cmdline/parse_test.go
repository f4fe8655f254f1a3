package cmdline

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

var update = flag.Bool("update", false, "rewrite the expected results in testdata")

// TestCommands parses each line of testdata/commands.txt that is not indented, and compares the result with the lines below it: the command's
// type with its non-zero fields, or the problem and the cure.
func TestCommands(t *testing.T) {
	const file = "testdata/commands.txt"
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	var b strings.Builder
	for line := range strings.Lines(string(data)) {
		if strings.HasPrefix(line, "    ") {
			continue
		}
		b.WriteString(line)
		if line := strings.TrimSpace(line); line != "" && line[0] != '#' {
			b.WriteString(meaning(t, line))
		}
	}
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o644))
		return
	}
	require.Equal(t, b.String(), string(data))
}

func meaning(t *testing.T, line string) string {
	command, err := Parse(line)
	if err != nil {
		var wrong *Problem
		require.True(t, errors.As(err, &wrong), line)
		return fmt.Sprintf("    wrong: %s\n    cure: %s\n", wrong.What, wrong.Cure)
	}
	if p, is := command.(Patch); is {
		return fmt.Sprintf("    Patch %s %s %s\n", shown(t, p.Objects), p.Type, p.Document)
	}
	return fmt.Sprintf("    %s %s\n", strings.TrimPrefix(fmt.Sprintf("%T", command), "cmdline."), shown(t, command))
}

// shown returns the non-zero fields as JSON.
func shown(t *testing.T, v any) string {
	text, err := json.Marshal(v)
	require.NoError(t, err)
	var tree any
	require.NoError(t, json.Unmarshal(text, &tree))
	text, err = json.Marshal(shortened(tree))
	require.NoError(t, err)
	return string(text)
}

func shortened(tree any) any {
	fields, is := tree.(map[string]any)
	if items, list := tree.([]any); list {
		for i := range items {
			items[i] = shortened(items[i])
		}
	}
	if !is {
		return tree
	}
	for name, value := range fields {
		switch {
		case value == nil, value == false, value == "", value == 0.0 && name != "GracePeriod":
			delete(fields, name)
		default:
			fields[name] = shortened(value)
		}
	}
	return fields
}

// TestParseNeverPanics parses random sequences of words that appear in commands.
func TestParseNeverPanics(t *testing.T) {
	words := append(sortedKeys(verbs), sortedKeys(resources)...)
	words = append(words, "web-0", "pod/web-0", "sts/", "/x", "a=b", "a-", "a:NoExecute", "-", "--", "-n", "-f", "-l", "--all", "--force",
		"--grace-period=0", "--for=jsonpath={.a[0]}", "--type=json", "-p", `'[{"op":"add"}]'`, `"`, "\\", "*=x", "--replicas", "-1", "restart",
		"image", "-o", "yaml", "--timeout=1s", "--for", "condition=", "\x00", "é")
	rapid.Check(t, func(t *rapid.T) {
		line := strings.Join(rapid.SliceOf(rapid.SampledFrom(words)).Draw(t, "words"), " ")
		if _, err := Parse(line); err != nil {
			require.IsType(t, &Problem{}, err)
		}
	})
}

// A new command fails this test until somebody has decided whether it only reads.
func TestEveryCommandIsClassified(t *testing.T) {
	readOnly := map[string]bool{
		"annotate pod a b=c": false, "api-resources": true, "apply -f a": false, "config current-context": true,
		"config get-contexts": true, "cordon a": false, "create -f a": false, "create job a --from=cronjob/a": false,
		"delete pod a": false, "describe pdb": true, "drain a": false, "evict a": false, "get ep,ev": true,
		"label pod a b=c": false, "patch pod a -p {}": false, "replace -f a": false, "rollout history sts/a": true,
		"rollout pause deployment a": false, "rollout restart sts/a": false, "rollout resume deployment a": false,
		"rollout status sts/a": true, "rollout undo sts/a": false, "scale sts/a --replicas=1": false,
		"set image sts/a b=c": false, "taint node a b-": false, "uncordon a": false, "wait pod/a --for=delete": true,
	}
	require.Len(t, readOnly, len(commands))
	for i, line := range sortedKeys(readOnly) {
		require.Equal(t, strings.Fields(commands[i].usage)[0], strings.Fields(line)[0])
		command, err := Parse(line)
		require.NoError(t, err, line)
		require.Equal(t, readOnly[line], ReadOnly(command), line)
	}
}
