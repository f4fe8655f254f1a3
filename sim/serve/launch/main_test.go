package launch

import (
	"testing"

	"statefulsim/sim/engine/enginetest"
)

func TestMain(m *testing.M) { enginetest.Main(m) }
