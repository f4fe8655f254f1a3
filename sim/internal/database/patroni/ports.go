package patroni

// apiPort is that of Patroni's REST API. The other messages go to the port of PostgreSQL.
const apiPort = 8008

func (question) Port() int32 { return apiPort }
func (answer) Port() int32   { return apiPort }
