// Command standin is the kubectl of the end-to-end tests that break and mend readiness probes with "kubectl exec". No container runs, so it turns
// exactly those three commands into the fault failProbe and its end. It refuses everything else.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
)

// probeFails says for each command of the tests whether the pod's readiness probe fails after it.
var probeFails = map[string]bool{
	"mv -v /localhost.crt /tmp/ || true":                                    true,  // the probe gets this file by HTTP
	"mv -v /tmp/localhost.crt / || true":                                    false, // and it is back
	"dd if=/dev/zero of=/data/statefulset-continue bs=1 count=1 conv=fsync": false, // the probe tests for this file
}

// call matches the arguments of the framework's RunHostCmd.
var call = regexp.MustCompile(`^--server=(\S+) .* exec (\S+) -- /bin/sh -x -c (.+)$`)

func main() {
	log.SetFlags(0)
	args := strings.Join(os.Args[1:], " ")
	found := call.FindStringSubmatch(args)
	if found == nil {
		log.Fatalf("the stand-in does not do kubectl %s", args)
	}
	server, pod, command := found[1], found[2], found[3]
	fails, known := probeFails[command]
	if !known {
		log.Fatalf("no container runs, and no fault stands for %q", command)
	}
	if err := setProbe(server, pod, fails); err != nil {
		log.Fatal(err)
	}
}

type fault struct{ Step, Text string }

// setProbe begins or heals the fault of a pod's probe. Like the commands, it changes nothing if it is repeated.
func setProbe(server, pod string, fails bool) error {
	var status struct{ Faults []fault }
	response, err := http.Get(server + "/sim/status")
	if err := decode(response, err, &status); err != nil {
		return err
	}
	ours := regexp.MustCompile(`^failProbe\b.*\b` + regexp.QuoteMeta(pod) + `\b`)
	i := slices.IndexFunc(status.Faults, func(f fault) bool { return ours.MatchString(f.Text) })
	var line string
	switch {
	case fails && i < 0:
		line = "fail-probe " + pod + " readiness"
	case !fails && i >= 0:
		line = fmt.Sprintf("heal %q", status.Faults[i].Step)
	default:
		return nil
	}
	fmt.Println("sim do", line)
	body, _ := json.Marshal(map[string]string{"line": line}) // strings always encode
	response, err = http.Post(server+"/sim/do", "application/json", bytes.NewReader(body))
	return decode(response, err, &struct{}{})
}

// decode reads the answer to a request, or returns why that failed.
func decode(response *http.Response, err error, into any) error {
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(response.Body) // the status says enough without it
		return fmt.Errorf("%s: %s", response.Status, text)
	}
	return json.NewDecoder(response.Body).Decode(into)
}
