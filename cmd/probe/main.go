//go:debug randseednop=0
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
	"bytes"
	"crypto/sha256"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

func main() {
	seed, err := strconv.ParseUint(os.Getenv("SEED"), 10, 64)
	if err != nil {
		seed = 1
	}
	for _, n := range os.Args[1:] {
		n, only, _ := strings.Cut(n, ":")
		runs, err := scenarios.Load("/work/main/scenarios/"+n+".yaml", scenarios.Choice{})
		if err != nil {
			fmt.Println(n, "ERR", err)
			continue
		}
		line, t := n+" ", time.Now()
		for i, s := range runs {
			if only != "" && only != strconv.Itoa(i) {
				continue
			}
			var b bytes.Buffer
			_, err := sim.Run(context.Background(), s, sim.Options{Seed: seed, Trace: &b})
			if err != nil {
				fmt.Fprintln(os.Stderr, n, err)
			}
			line += fmt.Sprintf("%x", sha256.Sum256(b.Bytes()))[:12] + " "
			if d := os.Getenv("TRACES"); d != "" {
				os.WriteFile(fmt.Sprintf("%s/%s.%d", d, n, i), b.Bytes(), 0o644)
			}
		}
		fmt.Println(line)
		fmt.Fprintln(os.Stderr, n, len(runs), time.Since(t))
	}
}
