package story

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/trace"
)

func TestSentencesOfMembers(t *testing.T) {
	lonely := &trace.Trouble{Says: "no leader"}
	for want, e := range map[string]sim.Event{
		"becomes Follower in term 2 but serves no clients: no leader": {Verb: trace.VerbBecome, Data: &trace.Trouble{Role: "Follower in term 2", Says: "no leader"}},
		"serves no clients: no leader":                                {Verb: trace.VerbRefuse, Detail: "no leader", Data: lonely},
		"gives up: no leader":                                         {Verb: trace.VerbHalt, Detail: "no leader", Data: lonely},
		"bootstraps a new cluster":                                    {Verb: trace.VerbBootstrap, Data: trace.Object("a new cluster")},
		"notifies the receiver":                                       {Verb: "notify", Data: trace.Object("the receiver")},
		"takes the leader lock":                                       {Verb: trace.VerbLock, Data: trace.Deed("takes the leader lock")},
		"fetches: pg_basebackup":                                      {Verb: trace.VerbFetch, Detail: "pg_basebackup"},
	} {
		e.Kind, e.Name = trace.KindMember, "db-0"
		e.Complete()
		require.Equal(t, want, Sentence(&e, sim.Normal))
	}
	become := sim.Event{Kind: trace.KindMember, Name: "db-0", Verb: trace.VerbBecome, Data: &trace.Trouble{Role: "Follower", Says: "no leader"}}
	require.Equal(t, "db-0 becomes Follower", Alone(&become))
}
