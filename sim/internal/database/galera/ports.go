package galera

// Port is where a joiner waits for a state snapshot, or for the writes that it has missed. The other messages go to the port of the group.
func (t transfer) Port() int32 {
	if t.Full {
		return 4444
	}
	return 4568
}
