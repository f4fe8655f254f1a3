package simtest

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
	"k8s.io/streaming/pkg/httpstream/wsstream"

	"statefulsim/controller/store"
	"statefulsim/sim/serve"
	"statefulsim/sim/view/jsonout"
)

// Command is what a program runs in a pod. No stream is nil.
type Command struct {
	Container      string
	Args           []string // with the name of the command
	Stdin          io.Reader
	Stdout, Stderr io.Writer
}

// Exec answers the commands that programs run in the containers of the pod. answer returns the exit code.
func (p *Pod) Exec(answer func(cmd Command) int) {
	p.stage.mu.Lock()
	defer p.stage.mu.Unlock()
	p.exec = answer
}

var execPath = regexp.MustCompile(`^/api/v1/namespaces/([^/]+)/pods/([^/]+)/exec$`)

// serveAPI answers the requests that come over a connection.
func (s *stage) serveAPI(w http.ResponseWriter, r *http.Request) {
	names := execPath.FindStringSubmatch(r.URL.Path)
	if names == nil {
		s.world.server.ServeHTTP(w, r)
		return
	}
	// The server has its say first. It calls a request that it would allow a bad one, since it has no containers.
	resp, err := serve.Transport(s.world.server).RoundTrip(r)
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	defer resp.Body.Close()
	w.Header().Set("Content-Type", "application/json")
	if resp.StatusCode != http.StatusBadRequest {
		w.WriteHeader(resp.StatusCode)
		_, _ = io.Copy(w, resp.Body)
		return
	}
	cmd := Command{Container: r.URL.Query().Get("container"), Args: r.URL.Query()["command"]}
	p, answer, refusal := s.executor(names[1], names[2], &cmd)
	if refusal != nil {
		w.WriteHeader(int(refusal.ErrStatus.Code))
		writeStatus(w, refusal.ErrStatus)
		return
	}
	open := openSPDY
	if wsstream.IsWebSocketRequest(r) {
		open = openWebSocket
	}
	if streams, connection := open(w, r); connection != nil {
		defer connection.Close()
		p.runCommand(answer, cmd, streams)
	}
}

// executor returns who answers a command, and completes that. Source: pkg/registry/core/pod/strategy.go:streamLocation.
func (s *stage) executor(namespace, name string, cmd *Command) (*Pod, func(Command) int, *apierrors.StatusError) {
	pod, there := store.Get[*corev1.Pod](s.world.live.Served("").Stored, namespace, name)
	if !there {
		return nil, nil, apierrors.NewNotFound(corev1.Resource("pods"), name)
	}
	if len(pod.Spec.Containers) == 1 {
		cmd.Container = cmp.Or(cmd.Container, pod.Spec.Containers[0].Name)
	}
	switch {
	case !slices.ContainsFunc(slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers), func(c corev1.Container) bool { return c.Name == cmd.Container }):
		return nil, nil, apierrors.NewBadRequest(fmt.Sprintf("pod %s has no container %q: name one of its containers", name, cmd.Container))
	case pod.Spec.NodeName == "":
		return nil, nil, apierrors.NewBadRequest(fmt.Sprintf("pod %s has no node yet", name))
	case len(cmd.Args) == 0:
		return nil, nil, apierrors.NewBadRequest("the request names no command")
	}
	_, err := s.world.live.AskKubelet("", pod)
	if err = cmp.Or(err, s.refresh()); err != nil {
		return nil, nil, apierrors.NewInternalError(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.podOf(pod.UID); p != nil && p.exec != nil {
		return p, p.exec, nil
	}
	for _, box := range s.boxes {
		if box.Pod.UID == pod.UID && box.Runs {
			return nil, nil, apierrors.NewBadRequest(fmt.Sprintf("pod %s is simulated, and nothing answers the command %q: use Cluster.Play and Pod.Exec",
				name, strings.Join(cmd.Args, " ")))
		}
	}
	return nil, nil, apierrors.NewInternalError(fmt.Errorf("the container of pod %s does not run", name))
}

// killed is the exit code after SIGKILL.
const killed = 137

// runCommand answers a command, and reports its end as version 4 of the protocol does (k8s.io/client-go tools/remotecommand/v4.go).
func (p *Pod) runCommand(answer func(Command) int, cmd Command, streams map[string]io.ReadWriter) {
	cmd.Stdin = cmp.Or[io.Reader](streams[corev1.StreamTypeStdin], http.NoBody)
	cmd.Stdout = cmp.Or[io.Writer](streams[corev1.StreamTypeStdout], io.Discard)
	cmd.Stderr = cmp.Or[io.Writer](streams[corev1.StreamTypeStderr], io.Discard)
	exited := make(chan int, 1)
	go p.guarded(func() { exited <- answer(cmd) })
	code := killed
	select {
	case code = <-exited:
	case <-p.ctx.Done():
	}
	status := metav1.Status{Status: metav1.StatusSuccess}
	if code != 0 {
		status = metav1.Status{Status: metav1.StatusFailure, Reason: remotecommand.NonZeroExitCodeReason, Message: fmt.Sprintf("exit code %d", code),
			Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: remotecommand.ExitCodeCauseType, Message: strconv.Itoa(code)}}}}
	}
	writeStatus(cmp.Or[io.Writer](streams[corev1.StreamTypeError], io.Discard), status)
}

func writeStatus(w io.Writer, status metav1.Status) {
	status.APIVersion, status.Kind = "v1", "Status"
	_ = jsonout.Line(w, status) // it fails only if the client has left
}

// wantedStreams returns the types of the streams that a request asks for. A terminal has no stderr of its own.
func wantedStreams(r *http.Request) []string {
	has := func(name string) bool {
		is, _ := strconv.ParseBool(r.URL.Query().Get(name))
		return is
	}
	all := []string{corev1.StreamTypeError}
	for _, name := range []string{corev1.StreamTypeStdin, corev1.StreamTypeStdout, corev1.StreamTypeStderr} {
		if has(name) && !(name == corev1.StreamTypeStderr && has("tty")) {
			all = append(all, name)
		}
	}
	if has("tty") {
		all = append(all, corev1.StreamTypeResize)
	}
	return all
}

// openSPDY upgrades a request, and returns its streams by type. If that fails it has answered, and returns nothing.
func openSPDY(w http.ResponseWriter, r *http.Request) (map[string]io.ReadWriter, io.Closer) {
	if _, err := httpstream.Handshake(r, w, []string{remotecommand.StreamProtocolV4Name}); err != nil {
		return nil, nil
	}
	wanted := wantedStreams(r)
	opened := make(chan httpstream.Stream, len(wanted))
	connection := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(stream httpstream.Stream, replied <-chan struct{}) error {
		go func() {
			<-replied
			opened <- stream
		}()
		return nil
	})
	if connection == nil {
		return nil, nil
	}
	streams, late := map[string]io.ReadWriter{}, time.After(remotecommand.DefaultStreamCreationTimeout)
	for range wanted {
		select {
		case stream := <-opened:
			streams[stream.Headers().Get(corev1.StreamType)] = stream
		case <-late:
			connection.Close()
			return nil, nil
		}
	}
	return streams, connection
}

// openWebSocket is openSPDY for a WebSocket, whose streams have numbers (k8s.io/apimachinery pkg/util/remotecommand/constants.go).
func openWebSocket(w http.ResponseWriter, r *http.Request) (map[string]io.ReadWriter, io.Closer) {
	types := []string{corev1.StreamTypeStdin, corev1.StreamTypeStdout, corev1.StreamTypeStderr, corev1.StreamTypeError}
	protocol := wsstream.ChannelProtocolConfig{Binary: true,
		Channels: []wsstream.ChannelType{wsstream.ReadChannel, wsstream.WriteChannel, wsstream.WriteChannel, wsstream.WriteChannel, wsstream.IgnoreChannel}}
	connection := wsstream.NewConn(map[string]wsstream.ChannelProtocolConfig{remotecommand.StreamProtocolV4Name: protocol, remotecommand.StreamProtocolV5Name: protocol})
	_, channels, err := connection.Open(w, r)
	if err != nil {
		return nil, nil
	}
	streams := map[string]io.ReadWriter{}
	for i, name := range types {
		if slices.Contains(wantedStreams(r), name) {
			streams[name] = channels[i]
		}
	}
	return streams, connection
}
