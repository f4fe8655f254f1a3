// Command affected prints the packages whose tests a change can affect.
//
// It reads the changed paths from stdin, one in each line, relative to the root of the repository, in which it runs.
// Its argument is the directory of a module. It prints the import paths of packages of that module.
package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	log.SetFlags(0)
	slow := flag.Bool("slow", false, "print only the packages that have slow tests")
	flag.Parse()
	if flag.NArg() != 1 {
		log.Fatal("usage: affected [-slow] MODULE < CHANGED-PATHS")
	}
	module := flag.Arg(0)
	input, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	g, err := load(".", module)
	if err != nil {
		log.Fatal(err)
	}
	changed := strings.FieldsFunc(string(input), func(r rune) bool { return r == '\n' })
	for _, p := range g.affected(module, changed) {
		if !*slow || g.hasSlowTests(p) {
			fmt.Println(p.name)
		}
	}
}

// load lists the packages of the main module and of another one.
func load(root, module string) (graph, error) {
	g := graph{}
	for _, m := range slices.Compact([]string{".", module}) {
		if err := g.add(root, m); err != nil {
			return nil, fmt.Errorf("cannot list the packages of %s: %w", m, err)
		}
	}
	return g, nil
}

func (g graph) add(root, module string) error {
	list := exec.Command("go", "list", "-e", "-json=ImportPath,Module,Imports,TestImports,XTestImports,EmbedFiles", "./...")
	list.Dir, list.Stderr = filepath.Join(root, module), os.Stderr
	out, err := list.Output()
	if err != nil {
		return err
	}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var listed struct {
			ImportPath                                     string
			Module                                         struct{ Path string }
			Imports, TestImports, XTestImports, EmbedFiles []string
		}
		if err := decoder.Decode(&listed); err != nil {
			return err
		}
		g[listed.ImportPath] = &pkg{
			name:        listed.ImportPath,
			module:      module,
			dir:         path.Join(module, strings.TrimPrefix(listed.ImportPath, listed.Module.Path)),
			imports:     slices.Concat(listed.Imports, builds[listed.ImportPath]),
			testImports: slices.Concat(listed.TestImports, listed.XTestImports),
			embeds:      listed.EmbedFiles,
		}
	}
	return nil
}
