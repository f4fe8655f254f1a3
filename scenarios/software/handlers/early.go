package handlers

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/settings"
)

// This file has what servers answer before they have loaded their data.

// whileStarting follows a probe with the replies of a server that still starts. All other questions fail then.
func whileStarting(pod *settings.Pod, trial settings.Trial, ways []*settings.Way) (early bool, _ settings.Reason) {
	trial.Replies = map[string]settings.Reply{}
	answered := false
	for _, way := range ways {
		if way.Cut {
			return false, settings.Unreadable
		}
		for _, c := range way.Commands {
			switch reply, answers := earlyReply(&c); {
			case answers:
				trial.Replies[c.Line()], answered = reply, true
			case findsProcess(c):
				trial.Replies[c.Line()] = settings.Reply{Prints: settings.Hidden}
			case mayAsk(c) && !c.OnlyPrints():
				trial.Replies[c.Line()] = settings.Reply{Status: 1}
			}
		}
	}
	if !answered {
		return false, 0
	}
	asks := func(c settings.Command) bool {
		_, answers := earlyReply(&c)
		return answers
	}
	passes, fails := false, false
	for _, way := range pod.Try(trial) {
		if slices.ContainsFunc(way.Commands, asks) {
			passes, fails = passes || succeeds(way), fails || !succeeds(way)
		}
	}
	if passes && fails {
		return false, settings.Undecided
	}
	return passes, 0
}

// earlyReply returns how a command ends that a starting server answers.
//
// Redis answers LOADING, and redis-cli exits with 0 after any answer, unless it has -e (redis/redis:
// src/redis-cli.c). RabbitMQ's ping asks whether the runtime is up (rabbitmq.com/docs/monitoring, "Health Checks").
func earlyReply(c *settings.Command) (_ settings.Reply, answers bool) {
	pings := slices.ContainsFunc(c.Words[1:], func(word string) bool { return strings.EqualFold(word, "ping") })
	switch c.Program() {
	case "redis-cli", "valkey-cli", "keydb-cli":
		if slices.Contains(c.Words, "-e") {
			return settings.Reply{Status: 1}, pings
		}
		server := map[string]string{"redis-cli": "Redis", "valkey-cli": "Valkey", "keydb-cli": "KeyDB"}[c.Program()]
		return settings.Reply{Prints: "LOADING " + server + " is loading the dataset in memory"}, pings
	case "rabbitmq-diagnostics", "rabbitmqctl":
		return settings.Reply{Prints: "Ping succeeded"}, pings
	}
	return settings.Reply{}, false
}

// natsPages are those that do not look whether NATS serves (nats-io/nats-server: server/monitor.go).
var natsPages = lazy.Regexp(`^/(?:varz|connz|routez|subsz|jsz|accountz|stacksz)\b`)

// servedEarly reports whether a starting server has a page.
//
// Prometheus and programs like it have /-/healthy for liveness (prometheus/prometheus: docs/management_api.md). NATS
// opens its monitoring port before it recovers its streams (nats-io/nats-server: server/server.go, Start). Patroni's
// /liveness is about Patroni alone (patroni/patroni: patroni/api.py, do_GET_liveness).
func servedEarly(get *corev1.HTTPGetAction) bool {
	switch get.Path {
	case "/":
		return get.Port.IntVal == 8222 || get.Port.StrVal == "monitor"
	case "/liveness":
		return get.Port.IntVal == 8008 || get.Port.StrVal == "patroni"
	}
	return strings.HasSuffix(get.Path, "/-/healthy") || natsPages.MatchString(get.Path)
}
