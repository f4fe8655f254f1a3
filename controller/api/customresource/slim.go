//go:build slim

package customresource

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/slim"
	"statefulsim/controller/store"
)

// Compile needs the whole program. The API server's packages would take room and time to start even if nothing called them.
func Compile(map[string]any, *field.Path) (store.Schema, field.ErrorList) { panic(slim.Leave()) }
