//go:build slim

package worker

import (
	"encoding/json"

	"statefulsim/controller/slim"
)

// Only the whole program has package battery.
var check, checkTask, checkSave, checkWatch = leave, leave, leave, leave

func leave(json.RawMessage, func(any)) (any, error) { panic(slim.Leave()) }
