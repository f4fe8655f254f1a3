// Package docs has the pages of the manual, and the examples that they link to, for sim web.
package docs

import "embed"

// Files has this directory, without the modules in it.
//
//go:embed *.md *.svg *.yaml alerts ci databases
var Files embed.FS
