package inputs

import (
	"os"
	"testing"

	"statefulsim/sim/engine"
)

func TestMain(m *testing.M) {
	if err := engine.StartAgain(os.Environ()); err != nil {
		panic(err)
	}
	m.Run()
}
