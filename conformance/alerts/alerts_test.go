package alerts

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/series"
)

var worlds = flag.Uint64("worlds", 4, "how many sets of series to generate")

var start = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

func read(t *testing.T, file string) *rules.Set {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	set, problems := rules.Read(file, text)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	return set
}

// generated returns series that rest, change, vanish and come back. They begin with the evaluation, because our recording rules would
// read a history before it and those of Prometheus would not.
func generated(seed uint64, until time.Duration) *series.DB {
	db, r := series.New(start), rand.New(rand.NewPCG(seed, 1))
	values := []float64{0, 0, 1, 1, 2, 2, 2.5, math.NaN()}
	for pod := range 2 + r.IntN(3) {
		name, job := fmt.Sprint("p", pod), fmt.Sprint("j", pod/3)
		interval := []time.Duration{30 * time.Second, 30 * time.Second, 15 * time.Second, 6 * time.Minute}[r.IntN(4)]
		a, b, c, up, calm := 0.0, 1.0, 0, 1.0, 8+r.IntN(60)
		for at := time.Duration(r.IntN(30_000)) * time.Millisecond; at < until; at += interval {
			switch r.IntN(calm) {
			case 0, 1:
				a = values[r.IntN(len(values))]
			case 2:
				b = values[r.IntN(len(values))]
			case 3, 4:
				c, up = (c+1)%5, 1
			case 5:
				up = 0
			}
			db.Scrape(name, at, func(emit series.Emit) {
				emit("up", up, "job", job, "pod", name)
				if up == 1 {
					emit("a", a, "job", job, "pod", name)
					emit("b", b, "job", job, "pod", name)
					emit("c", float64(c), "job", job, "pod", name)
				}
			})
		}
	}
	return db
}

func TestGeneratedSeries(t *testing.T) {
	const file = "../../sim/alerts/rules/testdata/varied.yaml"
	var n tally
	for seed := range *worlds {
		n.compare(t, file, read(t, file), generated(seed, 35*time.Minute), 0, 45*time.Minute, seed)
	}
	t.Log(n)
}
