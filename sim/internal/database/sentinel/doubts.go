package sentinel

import (
	"errors"
	"strconv"
	"strings"

	read "statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// doubtStart says when the manifest keeps a real server from joining. The model's start script asks all Sentinels, and its servers let all in.
func (p *Process) doubtStart() {
	if p.server == nil || len(p.servers()) == 1 {
		return
	}
	doubt := func(what string) { p.Tell(trace.Headline, trace.VerbSkip, trace.ReasonUndecided, what) }
	config := p.Host.Settings()
	if isProtected(config, p.Image()) {
		doubt("it starts without a password and without protected-mode no, so a real one may refuse its replicas and Sentinels (DENIED)")
	}
	question := config.Start().Where(func(c *workload.Command) bool { return workload.Script{c}.Sends(questions...) })
	host, port := question.Value("h"), workload.Number(question.Value("p"), 0)
	if !p.asks || host == "" || !read.Known(host) || port == 0 {
		return
	}
	p.Host.Connect(host, port, func(_ string, err error) {
		if errors.Is(err, trace.ErrNoPort) {
			p.Later(func() {
				doubt("its start script asks the Service " + host + " for the primary, but that has no port " + strconv.Itoa(port) +
					"; without an answer a real one may not start, or become a second primary")
			})()
		}
	})
}

// isProtected reports whether a server takes only connections from its own pod (redis/redis: redis.conf, protected-mode). The official images
// turn that off in the program, and Bitnami's in its entrypoint. Before Redis 7, bind turns it off too.
func isProtected(config *workload.Settings, image string) bool {
	way := config.Ways[0]
	bare := strings.Contains(image, "bitnami") && way.Named && len(way.Operands) == 0 && !config.Has("include")
	return config.On(bare, "protected-mode") && !config.Has("requirepass", "aclfile", "user", "bind")
}
