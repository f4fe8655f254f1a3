// Command portable checks the types of all packages and their tests for the system in GOOS.
// It is several times as fast as "go vet" for that system, which first compiles every dependency.
package main

import (
	"log"
	"os"

	"golang.org/x/tools/go/packages"
)

func main() {
	const fromSource = packages.NeedName | packages.NeedTypes | packages.NeedImports | packages.NeedDeps | packages.NeedSyntax
	all, err := packages.Load(&packages.Config{Mode: fromSource, Tests: true}, "./...")
	if err != nil {
		log.Fatal(err)
	}
	if packages.PrintErrors(all) > 0 {
		os.Exit(1)
	}
}
