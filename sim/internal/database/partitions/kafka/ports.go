package kafka

// usualControllerPort is the usual one of the controllers' listener. Which listener the other messages use is not known.
const usualControllerPort = 9093

func (metadataLog) Port() int32   { return usualControllerPort }
func (metadataFetch) Port() int32 { return usualControllerPort }
