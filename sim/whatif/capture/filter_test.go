package capture

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestHarmlessNumbers(t *testing.T) {
	for word, stays := range map[string]bool{"5432": true, "2m40s": true, "1h0m0s": true, "48213377": false, "4821m3377s": false} {
		assert.Equal(t, stays, isHarmlessNumber(word), word)
	}
}
