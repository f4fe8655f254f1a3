package story

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
)

// Stepping from mark to mark, forwards and backwards, visits every distinct instant.
func TestNextVisitsAllMarks(t *testing.T) {
	s := Of(recorded(t, "isolated-primary-keeps-writing bug"))
	var instants, there, back []time.Duration
	for _, m := range s.Marks {
		instants = append(instants, m.At)
	}
	instants = slices.Compact(instants)
	require.Greater(t, len(instants), 5)
	for m, ok := s.Next(-1, false); ok; m, ok = s.Next(m.At, false) {
		there = append(there, m.At)
	}
	for m, ok := s.Next(s.Rec.Virtual+1, true); ok; m, ok = s.Next(m.At, true) {
		back = append(back, m.At)
	}
	slices.Reverse(back)
	require.Equal(t, instants, there)
	require.Equal(t, instants, back)

	lost, ok := s.Next(0, false, LossMark, RecoverMark)
	require.True(t, ok)
	require.Equal(t, LossMark, lost.Kind)
	recovered, ok := s.Next(s.Rec.Virtual, true, LossMark, RecoverMark)
	require.True(t, ok)
	require.Equal(t, RecoverMark, recovered.Kind)
	_, ok = s.Next(recovered.At, false, LossMark, RecoverMark)
	require.False(t, ok)
}

// A chain leads from a first cause to the event, and each event in it is an effect of the previous one. All effects name their cause.
func TestChainsAreMadeOfEffects(t *testing.T) {
	s := Of(recorded(t, "primary-crash"))
	require.Nil(t, s.Chain(0))
	require.Nil(t, s.Effects(0))
	require.Nil(t, s.Effects(len(s.Rec.Events)+1))
	caused, led := 0, 0
	for seq := range s.Rec.Events {
		effects := s.Effects(seq + 1)
		led += len(effects)
		require.True(t, slices.IsSortedFunc(effects, func(a, b *sim.Event) int { return a.Seq - b.Seq }))
		for _, e := range effects {
			require.Equal(t, seq+1, e.Cause)
		}
	}
	for i := range s.Rec.Events {
		if s.Rec.Events[i].Cause != 0 {
			caused++
		}
	}
	require.Equal(t, caused, led)

	recovered, _ := s.Next(0, false, RecoverMark)
	chain := s.Chain(recovered.Seq)
	require.Zero(t, chain[0].Cause)
	require.Equal(t, recovered.Seq, chain[len(chain)-1].Seq)
	for i := range chain[1:] {
		require.Contains(t, s.Effects(chain[i].Seq), chain[i+1])
	}
}

// A vote is split if several peers asked for votes in one term and none won. Pre-votes, which bind nobody, do not make one.
func TestSplitVotes(t *testing.T) {
	splits := func(name string) (texts []string) {
		for _, m := range Of(recorded(t, name)).Marks {
			if m.Kind == SplitMark {
				texts = append(texts, m.Text)
			}
		}
		return texts
	}
	require.Equal(t, []string{"split vote: mysql-1 and mysql-2 stood in term 3, and nobody won"}, splits("split-vote together"))
	require.Empty(t, splits("primary-crash"))
}
