package slots

// Port is that of clients, at which a replica connects to its primary. The messages without a connection go to the cluster bus.
func (connection) Port() int32 { return 6379 }
