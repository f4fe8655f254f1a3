package worker

import (
	"encoding/json"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/reproduce"
)

type about struct {
	reproduce.Build
	Text              string   `json:"text"`
	Kubernetes        []string `json:"kubernetes"`
	DefaultKubernetes string   `json:"defaultKubernetes"`
}

func version(struct{}, func(any)) (about, error) {
	b := reproduce.BuiltFrom()
	return about{b, b.String(), lang.Versions, lang.Kubernetes{}.Number()}, nil
}

func schema(struct{}, func(any)) (json.RawMessage, error) { return lang.Schema(), nil }
