package words

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestShort(t *testing.T) {
	const uid = "1edce51d-6d7b-4a4e-bb6b-1eb2269031be"
	for text, want := range map[string]string{
		`detach for volume "pvc-` + uid + `"`:                  `detach for volume "pvc-1edce51d"`,
		"in pod mysql-0_default(" + uid + ")":                  "in pod mysql-0_default",
		"mysql-0 (UID " + uid + ") runs twice":                 "mysql-0 runs twice",
		"free pvc-" + uid + ": kubectl patch pv pvc-" + uid:    "free pvc-1edce51d: kubectl patch pv pvc-" + uid,
		"csi-0123456789abcdef0123456789abcdef0123456789abcdef": "csi-01234567",
		"backup-15778260-9j8qn":                                "backup-15778260-9j8qn",
	} {
		assert.Equal(t, want, Short(text))
	}
}

func TestSpan(t *testing.T) {
	for text, want := range map[string]string{"0s": "0 s", "12ms": "12 ms", "2857ms": "2.9 s", "9970ms": "10 s", "64s": "64 s", "400s": "6 min 40 s",
		"1500s": "25 min", "119m50s": "2 h", "3h59m10s": "3 h 59 min"} {
		d, _ := time.ParseDuration(text)
		assert.Equal(t, want, Span(d), text)
	}
}

func TestClock(t *testing.T) {
	assert.Equal(t, "76.7 s", Clock(76_799*time.Millisecond, 2*time.Minute))
	assert.Equal(t, "12:05", Clock(725*time.Second, 25*time.Minute))
	assert.Equal(t, "2:29:58", Clock(8998*time.Second, 6*time.Hour))
}
