package lifecycle

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/sim/trace"
)

// orders are the latest commands that the operator has given to the database.
type orders struct {
	commands []string
	done     int // how many of them have succeeded
	running  bool
	failed   error
	retry    time.Time // when it repeats the one that failed
}

func (o *orders) obeyed(commands []string) bool {
	return len(commands) == 0 || slices.Equal(o.commands, commands) && o.done == len(commands)
}

// order runs the next of some commands in the first pod that serves. The answer brings about another pass.
func (p *pass) order(commands []string) {
	o := &p.orders
	if o.running {
		return
	}
	if !slices.Equal(o.commands, commands) {
		*o = orders{commands: commands}
	}
	pods := p.podsOf(p.set)
	switch at := slices.IndexFunc(pods, serves); {
	case at < 0:
		p.await(trace.TopicScale, "waits with the scale-down of "+p.key.Name+" until one of its pods is Ready")
	case o.failed != nil && p.api.Now.Before(o.retry):
		p.await(trace.TopicScale, "waits with the scale-down of "+p.key.Name+", because a command has failed: "+o.failed.Error())
	default:
		o.running, o.retry = true, p.api.Now.Add(look)
		p.host.Administer(pods[at], commands[o.done], func(err error) {
			if o.running, o.failed = false, err; err == nil {
				o.done++
			}
			p.host.Wake(p.key)
		})
	}
}

// empty tells the database to move its data off some pods.
func (p *pass) empty(s *survey, leaving []string) error {
	if names := strings.Join(leaving, ","); p.set.Annotations[emptying] != names {
		p.act(trace.TopicScale, "tells the database to do without "+words.And(leaving))
		if err := p.edit(func(set *appsv1.StatefulSet) { set.Annotations[emptying] = names }); err != nil {
			return err
		}
	}
	p.order(p.leaveCommands(s, leaving))
	return nil
}

// leaveCommands returns the commands that take data and votes from some pods. ECK excludes them from allocation and from voting
// (pkg/controller/elasticsearch/driver/downscale.go); Strimzi has Cruise Control reassign the partitions, if it is set up to.
func (p *pass) leaveCommands(s *survey, leaving []string) []string {
	if p.runs.Preset == "kafka" {
		if p.holders(s, leaving) == nil {
			return nil
		}
		return []string{"kafka-reassign-partitions --execute --broker-list " + strings.Join(p.otherBrokers(s, leaving), ",")}
	}
	commands := []string{exclusion(`"` + strings.Join(leaving, ",") + `"`)}
	if slices.ContainsFunc(p.podsOf(p.set), s.votes) {
		commands = append(commands, "POST _cluster/voting_config_exclusions?node_names="+strings.Join(leaving, ","))
	}
	return commands
}

// otherBrokers returns the pods of this set that stay, and those of the database's other sets that have partitions.
func (p *pass) otherBrokers(s *survey, leaving []string) (brokers []string) {
	for _, set := range p.database() {
		for _, pod := range p.podsOf(set) {
			if p.has(pod) && !slices.Contains(leaving, pod.Name) || !p.has(pod) && p.holders(s, []string{pod.Name}) != nil {
				brokers = append(brokers, pod.Name)
			}
		}
	}
	return brokers
}

func exclusion(names string) string {
	return `PUT _cluster/settings {"persistent": {"cluster.routing.allocation.exclude._name": ` + names + `}}`
}

// readmit takes the exclusions back once the pods are gone, or are wanted again. Otherwise later pods of those names would stay empty.
func (p *pass) readmit() (busy bool, err error) {
	if p.set.Annotations[emptying] == "" || len(p.podsOf(p.set)) > identity.Replicas(p.set) {
		return false, nil
	}
	commands := []string{exclusion("null"), "DELETE _cluster/voting_config_exclusions"}
	if p.runs.Is().Divides && p.runs.Preset != "kafka" && !p.orders.obeyed(commands) {
		p.order(commands)
		return false, nil
	}
	p.orders = orders{}
	return false, p.edit(func(set *appsv1.StatefulSet) { delete(set.Annotations, emptying) })
}
