package clients

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"statefulsim/conformance/served"
)

func (s *session) define() {
	s.has(s.kubectl("apply -f", operator+"/manifests/crd.yaml"), "mysqlclusters.db.example.com created")
	s.has(s.kubectl("wait --for=condition=established crd/mysqlclusters.db.example.com", timeout), "condition met")
}

func (s *session) operate() {
	running := served.Background(s.T, s.command("operator", "--leader-elect"))
	s.has(s.kubectl("apply -f", operator+"/manifests/shop.yaml"), "shop created")
	s.kubectl("wait my/shop --for=jsonpath={.status.ready}=3", timeout)
	s.has(s.kubectl("get my,sts,svc,lease"), `/shop +3 +3\b`, `^statefulset.apps/shop +3/3`, `^service/shop `, `/mysql-operator +\S+_\S+`)
	if err := running.Interrupt(s.T); err != nil {
		s.Fatalf("the operator: %v\n%s", err, running.Output())
	}
}

func (s *session) deleteOwner() {
	running := served.Background(s.T, s.command("operator", "--leader-elect=false")) // it removes its finalizer
	s.has(s.kubectl("delete my shop", timeout), `"shop" deleted`)
	if err := running.Interrupt(s.T); err != nil {
		s.Fatalf("the operator: %v\n%s", err, running.Output())
	}
	served.Until(s.T, "all that it owned is gone", func() (string, bool) {
		left := s.kubectl("get sts,svc,pods -o name")
		return left, !strings.Contains(left, "/shop")
	})
}

func (s *session) helm() {
	s.optional("helm", "SIM_HELM")
	s.Log(s.must(s.command("helm", "version --short")))
	for _, step := range []struct {
		line, says string
		replicas   int
	}{
		{"install db testdata/chart", "STATUS: deployed", 3},
		{"upgrade db testdata/chart --set replicas=2", "REVISION: 2", 2},
		{"rollback db 1", "Rollback was a success", 3},
	} {
		s.has(s.must(s.command("helm", step.line, "--wait", timeout)), step.says)
		s.has(s.kubectl("get sts db"), fmt.Sprintf(`^db +%d/%[1]d `, step.replicas))
	}
	s.has(s.must(s.command("helm", "history db")), `^1\s.*superseded`, `^2\s.*superseded`, `^3\s.*deployed.*Rollback to 1`)
}

// k9s runs in a tmux of its own.
func (s *session) k9s() {
	s.optional("k9s", "SIM_K9S")
	s.optional("tmux", "SIM_TMUX")
	s.write("k9s/config.yaml", "k9s:\n  skipLatestRevCheck: true\n") // or it asks GitHub
	short, err := os.MkdirTemp("", "k9s")                            // the path of a socket has a limit
	if err != nil {
		s.Fatal(err)
	}
	defer os.RemoveAll(short)
	tmux := func(args ...string) *exec.Cmd {
		cmd := s.command("tmux", "-u -f /dev/null -S", append([]string{filepath.Join(short, "s")}, args...)...)
		cmd.Env = append(cmd.Env, "K9S_CONFIG_DIR="+filepath.Join(s.server.Home, "k9s"), "K9S_LOGS_DIR="+s.server.Home)
		return cmd
	}
	s.must(tmux("new-session", "-d", "-x", "200", "-y", "150", s.programs["k9s"], "--kubeconfig", s.server.Kubeconfig, "--splashless"))
	defer tmux("kill-server").Run()
	shows := func(pattern string, keys ...string) {
		s.Helper()
		for _, key := range keys {
			s.must(tmux("send-keys", key))
		}
		served.Until(s.T, "k9s shows "+pattern, func() (string, bool) {
			screen := s.must(tmux("capture-pane", "-p"))
			return screen, regexp.MustCompile(pattern).MatchString(screen)
		})
	}
	shows(`mysql-2 .*1/1 +Running`)
	shows(`Controlled By: +StatefulSet/`, "d")
	shows(`mysql-2 .*1/1 +Running`, "Escape")
	shows(`(?is)Logs\(.*start`, "l")
	shows(`mysql-2 .*1/1 +Running`, "Escape")
	shows(`mysql +3/3`, ":sts", "Enter")
	s.kubectl("scale sts mysql --replicas=4")
	shows(`mysql +4/4`)
	shows(`Normal +Scheduled +pod/`, ":events", "Enter")
}
