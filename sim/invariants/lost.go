package invariants

// Lost returns the acknowledged writes that are missing in the surviving state, in the order of ops.
//
// applied has, for each key, every value that the surviving state machine ever applied, in log order, including values that were overwritten
// later. So an acknowledged write is lost exactly if its value is missing there; Linearizable finds values overwritten in the wrong order.
// Every written value must be unique for its key.
func Lost(ops []Operation, applied map[string][]string) []Operation {
	type write struct{ key, value string }
	count := 0
	for _, values := range applied {
		count += len(values)
	}
	survived := make(map[write]bool, count)
	for key, values := range applied {
		for _, value := range values {
			survived[write{key, value}] = true
		}
	}
	var lost []Operation
	for _, op := range ops {
		if op.Write && op.Outcome == Acknowledged && !survived[write{op.Key, op.Value}] {
			lost = append(lost, op)
		}
	}
	return lost
}
