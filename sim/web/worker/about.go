package worker

import (
	"encoding/json"

	"statefulsim/scenarios/lang"
)

type problem struct{}

func schema(struct{}, func(any)) (json.RawMessage, error) { return json.RawMessage(lang.Schema()), nil }
