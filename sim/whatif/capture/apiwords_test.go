package capture

import (
	"flag"
	"go/scanner"
	"go/token"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact/secret"
)

var update = flag.Bool("update", false, "add the missing words to apiwords.txt")

// The packages whose string literals a snapshot must keep.
const (
	apiPackages = `admissionregistration/v1 apps/v1 autoscaling/v2 batch/v1 core/v1 discovery/v1 networking/v1 policy/v1 storage/v1`
	// These compare constants and keys.
	constantReaders = `controller/api/admission controller/attachdetach controller/addon/autoscaler controller/condition controller/disruption
		controller/endpoints controller/volumebinding/pv controller/job controller/kinds controller/podautoscaler controller/resourcequota
		controller/volumebinding controller/addon/velero/* scenarios/lang sim/whatif/harm sim/internal/loaded sim/internal/snapshot sim/whatif/upgrade sim/whatif/workloads`
	// These also write the messages that a snapshot keeps.
	messageWriters = `controller/kubelet controller/nodelifecycle controller/scheduler controller/workload`
)

// TestAPIWords keeps --anonymize from replacing a word that the simulation looks for. Words may also be added by hand.
func TestAPIWords(t *testing.T) {
	a, missing := &anonymizer{filter: newFilter(&lang.Dump{})}, map[string]bool{}
	note := func(text string) {
		for _, w := range word.FindAllString(text, -1) {
			parts := []string{strings.ToLower(w)}
			if camelCase.MatchString(w) {
				parts = secret.Words(w)
			}
			for _, part := range parts {
				if len(w) > 2 && !a.isKnown(part) && !numeral.MatchString(part) && !uuid.MatchString(part) {
					missing[part] = true
				}
			}
		}
	}
	api, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/api").Output()
	require.NoError(t, err)
	constants := slices.Concat(literals(t, strings.TrimSpace(string(api)), apiPackages), literals(t, "../../..", constantReaders))
	note(strings.Join(slices.DeleteFunc(constants, func(text string) bool { return strings.ContainsAny(text, " \"%\\") }), " "))
	note(strings.Join(literals(t, "../../..", messageWriters), " "))
	note(strings.Join(ownMessages, " "))
	note(strings.Join(slices.Collect(maps.Keys(allowlist())), " "))
	for _, kind := range kinds.All() {
		note(kind.GroupResource().String())
	}
	if *update {
		all := slices.Sorted(slices.Values(slices.AppendSeq(strings.Fields(apiWords), maps.Keys(missing))))
		require.NoError(t, os.WriteFile("apiwords.txt", []byte(strings.Join(all, "\n")+"\n"), 0o644))
		return
	}
	require.Empty(t, slices.Sorted(maps.Keys(missing)), "run: go test ./sim/whatif/capture -run APIWords -args -update")
}

// literals returns the strings in the hand-written files of some packages.
func literals(t *testing.T, root, packages string) (all []string) {
	for dir := range strings.FieldsSeq(packages) {
		files, _ := filepath.Glob(filepath.Join(root, dir, "*.go"))
		require.NotEmpty(t, files, dir)
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") || strings.Contains(filepath.Base(file), "generated") {
				continue
			}
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			var s scanner.Scanner
			s.Init(token.NewFileSet().AddFile(file, -1, len(text)), text, nil, 0)
			inImports := false
			for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
				if kind.IsKeyword() {
					inImports = kind == token.IMPORT
				} else if value, err := strconv.Unquote(literal); err == nil && !inImports {
					all = append(all, value)
				}
			}
		}
	}
	return all
}
