package serve

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"math"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/story"
)

// controlMethods has the method of each path below /sim/.
var controlMethods = map[string]string{"status": http.MethodGet, "moments": http.MethodGet, "time": http.MethodPost, "do": http.MethodPost, "stop": http.MethodPost}

// control answers a request below /sim/, whatever has happened to the cluster.
func (c *cluster) control(call *call, word string) error {
	switch method, known := controlMethods[word]; {
	case !known:
		return refusal(http.StatusNotFound, metav1.StatusReasonNotFound, "nothing is at %s: try /sim/status, moments, time, do or stop", words.Quoted(controlPrefix+word))
	case method != call.r.Method:
		call.w.Header().Set("Allow", method)
		return refusal(http.StatusMethodNotAllowed, metav1.StatusReasonMethodNotAllowed, "%s%s takes only %s", controlPrefix, word, method)
	}
	if err := call.sit(&c.controls); err != nil {
		return err
	}
	if word == "moments" {
		return c.moments(call, isSet(call.r.URL.Query(), "follow"))
	}
	answer, err := c.controlled(call, word)
	switch known := apierrors.APIStatus(nil); {
	case errors.Is(err, sim.ErrEnded):
		return apierrors.NewServiceUnavailable(err.Error())
	case errors.As(err, &known):
		return err
	case err != nil:
		return badRequest("%v", err)
	}
	body, err := jsonout.Marshal(answer)
	if err == nil {
		call.send(http.StatusOK, jsonType, append(body, '\n'))
	}
	return err
}

func (c *cluster) controlled(call *call, word string) (any, error) {
	switch word {
	case "do":
		line := Line{Cluster: c.name}
		if err := c.decode(call, &line); err != nil {
			return nil, err
		}
		return c.Do(call.r.Context(), line)
	case "time":
		var t Time
		if err := c.decode(call, &t); err != nil {
			return nil, err
		}
		if err := c.Time(t); err != nil {
			return nil, err
		}
	case "stop":
		if err := c.decode(call, &struct{}{}); err != nil {
			return nil, err
		}
		return struct{}{}, c.stop()
	}
	return c.Status()
}

// decode reads the body of a request. It insists on the type of JSON, which a page of another site cannot send without the server's consent.
func (s *Server) decode(call *call, into any) error {
	if sent, _, _ := mime.ParseMediaType(call.r.Header.Get("Content-Type")); sent != jsonType {
		return refusal(http.StatusUnsupportedMediaType, metav1.StatusReasonUnsupportedMediaType, "the request needs the header Content-Type: %s", jsonType)
	}
	body, err := readBody(call, min(s.limits.Body, smallBody))
	if err != nil || len(bytes.TrimSpace(body)) == 0 {
		return err
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(into); err != nil {
		return badRequest("the body is not what %s takes: %v", call.r.URL.Path, err)
	}
	return nil
}

func (s *Server) stop() error {
	if s.options.Stop == nil {
		return forbidden("only the program that started this cluster can end it")
	}
	s.options.Stop()
	return nil
}

// Status returns the state of the world.
func (s *Server) Status() (Status, error) {
	rec, err := s.live.Snapshot()
	if err != nil {
		return Status{}, err
	}
	now := max(rec.Virtual, s.live.Now())
	status := Status{Scenario: rec.Scenario.Name, Seed: rec.Seed, Seconds: now.Seconds(), Date: s.live.Begins().Add(now),
		Speed: SpeedText(s.live.Speed()), Faults: []Fault{}, Watches: int(s.watches.taken.Load())}
	for _, c := range s.clusters {
		status.Clusters = append(status.Clusters, c.status())
	}
	for _, f := range story.Of(rec).At(rec.Virtual).Faults {
		status.Faults = append(status.Faults, Fault{Step: f.Step, Text: f.Text, Seconds: f.Since.Seconds()})
	}
	return status, nil
}

func (c *cluster) status() ClusterStatus {
	served := c.live.Served(c.name)
	status := ClusterStatus{Name: c.name, APIServer: "running"}
	if served.Powerless {
		status.APIServer = "no power"
	} else if served.Down != nil {
		status.APIServer = "stopped"
	}
	for pod := range store.All[*corev1.Pod](served.Stored) {
		if pod.Status.Phase == corev1.PodSucceeded { // such as that of a Job
			continue
		}
		if status.Pods++; condition.PodReady(pod) {
			status.ReadyPods++
		} else {
			status.NotReady = append(status.NotReady, trace.Name(pod.Namespace, pod.Name))
		}
	}
	return status
}

// Time changes how time passes. It returns after the step, if there is one.
func (s *Server) Time(t Time) error {
	if t == (Time{}) {
		return errors.New(`neither "speed" nor "step" is set`)
	}
	was := s.live.Speed()
	if was > 0 {
		s.resumeAt.Store(was)
	}
	speed, err := s.resumeAt.Load().(float64), error(nil)
	if t.Speed != "" && t.Speed != "resume" {
		if speed, err = ParseSpeed(t.Speed); err != nil {
			return err
		}
	}
	if t.Step != "" {
		step, wrong := time.ParseDuration(t.Step)
		if wrong != nil || step <= 0 {
			return errors.New(words.Quoted(t.Step) + " is not a duration: write it like 60s or 1h30m")
		}
		err = s.live.Step(step)
	}
	if err != nil || t.Speed == "" {
		return err
	}
	return s.live.SetSpeed(speed)
}

// ParseSpeed reads a speed: a factor such as "100x" or "0.5", "full", or "paused", which is 0.
func ParseSpeed(text string) (float64, error) {
	switch text {
	case "full":
		return sim.FullSpeed, nil
	case "paused":
		return 0, nil
	}
	speed, err := strconv.ParseFloat(strings.TrimSuffix(text, "x"), 64)
	if err != nil || speed < 0 || math.IsNaN(speed) || math.IsInf(speed, 0) {
		return 0, errors.New(words.Quoted(text) + " is not a speed: write a factor like 1x or 100x, or full, or paused")
	}
	return speed, nil
}

// SpeedText is the inverse of ParseSpeed.
func SpeedText(speed float64) string {
	return cmp.Or(map[float64]string{0: "paused", sim.FullSpeed: "full"}[speed], strconv.FormatFloat(speed, 'f', -1, 64)+"x")
}
