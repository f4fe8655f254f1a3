package check

import (
	"fmt"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
)

// scaleTo returns the command that scales a set, or asks its operator to.
func scaleTo(s *rules.Set, replicas int) string {
	if s.HasOperator() {
		return fmt.Sprintf("annotate statefulset/%s %s=%d --overwrite", s.Name, lang.AskReplicas, replicas)
	}
	return fmt.Sprintf("scale statefulset/%s --replicas=%d", s.Name, replicas)
}

// awaitReady returns the command that waits for all pods of a set. An operator's set has OnDelete, which rollout status refuses.
func awaitReady(s *rules.Set) string {
	if s.HasOperator() {
		return fmt.Sprintf("wait statefulset/%s --for=jsonpath={.status.readyReplicas}=%d", s.Name, s.Replicas)
	}
	return "rollout status statefulset/" + s.Name
}
