//go:build slim

package worker

import (
	"encoding/json"

	"statefulsim/controller/slim"
)

// Only the whole program has package suite.
var checkStep, checkTask, checkSave, checkWatch = leave, leave, leave, leave

func leave(json.RawMessage, func(any)) (any, error) { panic(slim.Leave()) }
