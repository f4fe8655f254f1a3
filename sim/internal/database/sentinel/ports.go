package sentinel

// sentinelPort takes the messages for a Sentinel, and its answers. The others go to the port of Redis.
const sentinelPort = 26379

func (hello) Port() int32           { return sentinelPort }
func (isMasterDown) Port() int32    { return sentinelPort }
func (verdict) Port() int32         { return sentinelPort }
func (getMasterAddr) Port() int32   { return sentinelPort }
func (masterAddr) Port() int32      { return sentinelPort }
func (sentinelCommand) Port() int32 { return sentinelPort }
func (commandResult) Port() int32   { return sentinelPort }
