package serve

import (
	"cmp"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// logTime is how a kubelet writes the time of a line. Source: k8s.io/cri-client pkg/logs/logs.go:RFC3339NanoFixed.
const logTime = "2006-01-02T15:04:05.000000000Z07:00"

// logOptions are the parameters of a request for a log.
type logOptions struct {
	follow, previous, timestamps bool
	since                        time.Time
	tail, bytes                  int64
}

// parseLogOptions reads them. Source: pkg/apis/core/validation/validation.go:ValidatePodLogOptions.
func parseLogOptions(t api.Target, now time.Time) (o logOptions, err error) {
	q := t.Query
	var wrong field.ErrorList
	number := func(name string, least, absent int64, rule string) int64 {
		if !q.Has(name) {
			return absent
		}
		n, notNumber := strconv.ParseInt(q.Get(name), 10, 64)
		if notNumber != nil {
			err = apierrors.NewBadRequest(notNumber.Error())
		} else if n < least {
			wrong = append(wrong, field.Invalid(field.NewPath(name), n, rule))
		}
		return n
	}
	o = logOptions{follow: isSet(q, "follow"), previous: isSet(q, "previous"), timestamps: isSet(q, "timestamps"),
		tail: number("tailLines", 0, math.MaxInt32, "must be greater than or equal to 0"), bytes: number("limitBytes", 1, math.MaxInt64, "must be greater than 0")}
	switch seconds := number("sinceSeconds", 1, 0, "must be greater than 0"); {
	case err != nil:
	case q.Has("sinceSeconds") && q.Has("sinceTime"):
		wrong = append(wrong, field.Forbidden(field.NewPath(""), "at most one of `sinceTime` or `sinceSeconds` may be specified"))
	case q.Has("sinceTime"):
		if o.since, err = time.Parse(time.RFC3339, q.Get("sinceTime")); err != nil {
			err = apierrors.NewBadRequest(err.Error())
		}
	case seconds > 0:
		o.since = now.Add(-time.Duration(min(seconds, math.MaxInt32)) * time.Second)
	}
	if err == nil && len(wrong) > 0 {
		err = apierrors.NewInvalid(schema.GroupKind{Kind: "PodLogOptions"}, t.Name, wrong)
	}
	return o, err
}

// isSet reads a boolean parameter as the API server does.
func isSet(q url.Values, name string) bool {
	return q.Has(name) && q.Get(name) != "0" && !strings.EqualFold(q.Get(name), "false")
}

// log answers a request for the log of a pod.
func (c *cluster) log(call *call, view *store.View, t api.Target) error {
	o, err := parseLogOptions(t, c.live.Time())
	if err != nil {
		return err
	}
	pod, found := store.Get[*corev1.Pod](view, t.Namespace, t.Name)
	if !found {
		return apierrors.NewNotFound(t.GroupResource(), t.Name)
	}
	container, err := containerOf(pod, t.Query.Get("container"))
	if err != nil {
		return err
	}
	if pod.Spec.NodeName == "" {
		call.send(http.StatusNoContent, textType, nil)
		return nil
	}
	reader, err := c.logReader(pod, container, o.previous)
	if err != nil {
		return err
	}
	lines, more := reader.read()
	text := o.format(lines[max(0, int64(len(lines))-o.tail):])
	if !more || !o.follow {
		call.send(http.StatusOK, textType, text)
		return nil
	}
	return c.followLog(call, reader, &o, text)
}

// containerOf returns the container that a request means. Source: pkg/registry/core/pod/strategy.go:validateContainer.
func containerOf(pod *corev1.Pod, name string) (string, error) {
	var names []string
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		names = append(names, c.Name)
	}
	switch {
	case name == "" && len(pod.Spec.Containers) == 1:
		return pod.Spec.Containers[0].Name, nil
	case name == "":
		return "", badRequest("a container name must be specified for pod %s, choose one of: %s", pod.Name, names)
	case !slices.Contains(names, name):
		return "", badRequest("container %s is not valid for pod %s", name, pod.Name)
	}
	return name, nil
}

// logReader returns a reader of the run that a kubelet would choose. Source: pkg/kubelet/kubelet_pods.go:validateContainerLogStatus.
func (c *cluster) logReader(pod *corev1.Pod, container string, previous bool) (*logReader, error) {
	main, err := c.live.AskKubelet(c.name, pod)
	if err != nil {
		return nil, refusal(http.StatusInternalServerError, metav1.StatusReasonUnknown, "%v", err)
	}
	waiting := ""
	for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if status.Name == container && status.State.Waiting != nil {
			waiting = status.State.Waiting.Reason
		}
	}
	c.catchUp()
	// While a container waits for its restart, its latest run is also the previous one.
	if r := c.logs.reader(trace.Name(pod.Namespace, pod.Name), container, container == main, previous && waiting == ""); r != nil {
		return r, nil
	}
	if previous {
		return nil, badRequest("previous terminated container %q in pod %q not found", container, pod.Name)
	}
	return nil, badRequest("container %q in pod %q is waiting to start: %s", container, pod.Name, cmp.Or(waiting, "ContainerCreating"))
}

// format returns lines as text, and counts it against the limit of bytes.
func (o *logOptions) format(lines []logLine) (text []byte) {
	for _, line := range lines {
		if line.at.Before(o.since) {
			continue
		}
		if o.timestamps {
			text = append(line.at.UTC().AppendFormat(text, logTime), ' ')
		}
		text = append(append(text, line.text...), '\n')
	}
	text = text[:min(int64(len(text)), o.bytes)]
	o.bytes -= int64(len(text))
	return text
}

// followLog sends text, and then new lines until the container ends.
func (c *cluster) followLog(call *call, reader *logReader, o *logOptions, text []byte) error {
	if err := call.stream(&c.watches, textType); err != nil {
		return err
	}
	news := make(chan struct{}, 1)
	defer c.logs.notify(news)()
	defer c.live.Notify(news)()
	for {
		c.up(call)
		lines, more := reader.read()
		if text = append(text, o.format(lines)...); !call.flush(text) || !more || o.bytes == 0 {
			return nil
		}
		text = nil
		select {
		case <-news:
		case <-call.r.Context().Done():
			return nil
		case <-c.live.Done():
			return nil
		}
	}
}
