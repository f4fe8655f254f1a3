//go:build !js

package main

import (
	"fmt"
	"os"
)

func main() {
	fmt.Fprintln(os.Stderr, `this program runs only in a browser; "sim web DIR" writes the pages that load it`)
	os.Exit(2)
}
