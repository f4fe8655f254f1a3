package redact

import (
	"flag"
	"go/scanner"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "write vocabulary.txt")

// readers are the packages that read the settings and scripts of containers.
var readers = []string{
	"scenarios/operated", "scenarios/policy", "scenarios/shell", "scenarios/waits", "sim/alerts/scrape", "sim/check/rules", "sim/check/software",
	"sim/internal/cluster", "sim/internal/script", "sim/internal/database/sentinel",
}

// TestVocabulary keeps a rule from looking for a term that a Secret would lose. The list only grows, so that stand-ins keep their numbers.
func TestVocabulary(t *testing.T) {
	term, escape := regexp.MustCompile(`[a-z][a-z0-9]*(?:[_-][a-z0-9]+)*`), regexp.MustCompile(`\\[a-zA-Z]|%[a-z]`)
	missing := map[string]bool{}
	for _, dir := range readers {
		files, err := filepath.Glob("../../" + dir + "/*.go")
		require.NoError(t, err)
		require.NotEmpty(t, files, dir)
		for _, file := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			for _, literal := range literals(t, file) {
				for _, whole := range term.FindAllString(strings.ToLower(escape.ReplaceAllString(literal, " ")), -1) {
					for _, word := range append(strings.FieldsFunc(whole, func(r rune) bool { return r == '-' || r == '_' }), whole) {
						if len(word) > 1 && !inVocabulary(word) {
							missing[word] = true
						}
					}
				}
			}
		}
	}
	if *update {
		all := slices.Sorted(slices.Values(append(slices.Collect(maps.Keys(missing)), vocabulary()...)))
		require.NoError(t, os.WriteFile("vocabulary.txt", []byte(strings.Join(all, "\n")+"\n"), 0o644))
		return
	}
	require.Empty(t, slices.Sorted(maps.Keys(missing)), "run: go test ./scenarios/redact -args -update")
	require.True(t, slices.IsSorted(vocabulary()))
}

func literals(t *testing.T, file string) (all []string) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile(file, -1, len(text)), text, nil, 0)
	for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
		if kind == token.STRING && !strings.HasPrefix(literal, `"statefulsim/`) { // an import is no term
			all = append(all, literal)
		}
	}
	return all
}
