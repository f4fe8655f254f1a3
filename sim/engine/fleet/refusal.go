package fleet

import (
	"bytes"
	"encoding/json"
	"errors"

	"statefulsim/sim/engine/defect"
)

// refusal is the answer of a worker for a task that has failed. No other answer begins with its first key.
type refusal struct {
	Reason string      `json:"taskFailed"`
	Bug    *defect.Bug `json:"bug"` // nil if the fault is not sim's
}

func refusalOf(err error) refusal { return refusal{err.Error(), defect.In("", err)} }

// refused returns the error of the worker if an answer is a refusal.
func refused(answer []byte) error {
	var r refusal
	switch {
	case !bytes.HasPrefix(answer, []byte(`{"taskFailed":`)) || json.Unmarshal(answer, &r) != nil:
		return nil
	case r.Bug != nil:
		return r.Bug
	}
	return errors.New(r.Reason)
}
