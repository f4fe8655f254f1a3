// Package manual writes the pages of docs as HTML, for a folder in the simulator's site. Their scenarios link to that simulator.
//
// Only the reference has a script, for its search, and no page has an inline style. They get their Content-Security-Policy from the site.
package manual

import (
	_ "embed"
	"fmt"
	"html"
	"io/fs"
	"path"
	"slices"
	"strings"

	"statefulsim/docs"
	"statefulsim/sim/ui/reference"
)

var (
	//go:embed index.md
	index string
	//go:embed manual.css
	style string
)

// forDevelopers are the pages that only make sense together with the source.
var forDevelopers = []string{"architecture.md", "development.md"}

// Files returns the index, and all that can be reached from it, by name. Given the address of the repository, they have no placeholders for it.
func Files(repository string) (map[string][]byte, error) {
	files, err := filesOf(docs.Files, index)
	if repository == "" {
		return files, err
	}
	repository = html.EscapeString(repository)
	addressed := strings.NewReplacer("URL-OF-THE-REPOSITORY", repository, "URL-OF-THE-PACKAGES", repository+"/releases/latest/download")
	for name, content := range files {
		files[name] = []byte(addressed.Replace(string(content)))
	}
	return files, err
}

// book is a manual that is being written.
type book struct {
	sources   fs.FS
	files     map[string][]byte
	library   *library
	reference *reference.Book
	waiting   []string // the sources that pages link to, and that are not written yet
}

func filesOf(sources fs.FS, index string) (map[string][]byte, error) {
	b := &book{sources: sources, files: map[string][]byte{"manual.css": []byte(style)}, library: newLibrary(), reference: reference.Load()}
	err := b.addReference()
	if err != nil {
		return nil, err
	}
	b.files["index.html"], err = b.page(".", index)
	for ; err == nil && len(b.waiting) > 0; b.waiting = b.waiting[1:] {
		source := b.waiting[0]
		if b.files[nameOf(source)], err = b.convert(source); err != nil {
			return nil, fmt.Errorf("docs/%s: %w", source, err)
		}
	}
	return b.files, err
}

// include returns the name that a source has in the manual, and sees to it that it is written. It returns "" for one that the manual does not have.
func (b *book) include(source string) string {
	if info, err := fs.Stat(b.sources, source); err != nil || info.IsDir() || slices.Contains(forDevelopers, source) {
		return ""
	}
	name := nameOf(source)
	if _, known := b.files[name]; !known {
		b.files[name], b.waiting = nil, append(b.waiting, source)
	}
	return name
}

func nameOf(source string) string {
	flat := strings.ReplaceAll(source, "/", "-")
	if path.Ext(source) == ".svg" {
		return flat
	}
	return strings.TrimSuffix(flat, ".md") + ".html"
}

// convert returns a source as the manual has it. An example becomes a page too, because browsers would download it instead of showing it.
func (b *book) convert(source string) ([]byte, error) {
	content, err := fs.ReadFile(b.sources, source)
	switch {
	case err != nil || path.Ext(source) == ".svg":
		return content, err
	case path.Ext(source) == ".md":
		return b.page(path.Dir(source), string(content))
	}
	const fence = "~~~~~~~~"
	return b.page(".", fmt.Sprintf("# docs/%s\n\n%s\n%s%s\n", source, fence, content, fence))
}
