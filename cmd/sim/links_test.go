package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	codeOfPage  = regexp.MustCompile("(?ms)^```.*?^```$")
	linkOfPage  = regexp.MustCompile(`\]\(([^):#\s]*)(?:#([^)\s]+))?\)`) // without a colon, so not to another host
	headingLine = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN_ -]`)
)

// Every link between the pages leads to a file, and to a heading in it.
func TestDocsLinks(t *testing.T) {
	pages, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	below, err := filepath.Glob("../../docs/*/*.md")
	require.NoError(t, err)
	links := 0
	for _, page := range slices.Concat(pages, below, []string{"../../README.md", "../../conformance/README.md"}) {
		for _, link := range linkOfPage.FindAllStringSubmatch(proseOf(t, page), -1) {
			links++
			file, anchor := page, link[2]
			if link[1] != "" {
				file = filepath.Join(filepath.Dir(page), link[1])
			}
			if _, err := os.Stat(file); assert.NoError(t, err, page) && anchor != "" {
				assert.Contains(t, anchorsOf(t, file), anchor, "%s links to %s#%s", page, link[1], anchor)
			}
		}
	}
	require.Positive(t, links)
}

// proseOf returns a page without its blocks of code.
func proseOf(t *testing.T, page string) string {
	data, err := os.ReadFile(page)
	require.NoError(t, err)
	return codeOfPage.ReplaceAllString(string(data), "")
}

// anchorsOf returns the anchors that code hosts give to the headings of a page.
func anchorsOf(t *testing.T, page string) (anchors []string) {
	for _, heading := range headingLine.FindAllStringSubmatch(proseOf(t, page), -1) {
		anchors = append(anchors, strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-"))
	}
	return anchors
}
