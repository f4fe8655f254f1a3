// Readers reports whether a pod is down. Its argument chooses how it decides: all ways but "value" read a sentence.
package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

type event struct {
	pod, text string
	down      bool
}

const suffix = " is down"

func isDown(e event, way string) bool {
	switch way {
	case "value":
		return e.down
	case "search":
		return strings.Contains(e.text, "is down")
	case "constant":
		return strings.HasSuffix(e.text, suffix)
	case "pattern":
		return regexp.MustCompile(`\d is down`).MatchString(e.text)
	case "scan":
		_, err := fmt.Sscanf(e.text, "%s is down", new(string))
		return err == nil
	case "comparison":
		return e.text == e.pod+" is down"
	case "switch":
		switch e.text {
		case "db-0 is down":
			return true
		}
	case "list":
		return slices.Contains([]string{"db-0 is down"}, e.text)
	case "map":
		return map[string]bool{"db-0 is down": true}[e.text]
	}
	return false
}

func main() {
	e := event{pod: "db-0", text: "db-0 is down", down: true}
	fmt.Printf(`{"text": %q, "down": %t}`, e.text, isDown(e, os.Args[1]))
}
