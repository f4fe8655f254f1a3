package zab

// Port is that of elections. The other messages go to the leader's port.
func (notification) Port() int32 { return 3888 }
