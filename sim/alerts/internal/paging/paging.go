// Package paging says when Alertmanager would have passed firing alerts on to a person, and why it would have kept some to itself.
//
// It follows prometheus/alertmanager 0.34: dispatch/route.go for routes, dispatch/dispatch.go for groups, inhibit/inhibit.go, and
// notify/dedup_stage.go. It keeps only the names and kinds of receivers, so no address or secret can reach a report.
package paging

import (
	"slices"
	"time"

	"statefulsim/controller/words"
)

// Config is a configuration of Alertmanager. It does not change after it was read, so runs can share it.
type Config struct {
	root        *route
	inhibitions []inhibition
	assumed     []string
	resources   []resource
}

// Default returns what is assumed without a file: Alertmanager's default timers, a group for each name of an alert, and one receiver
// without a name that reaches a person.
func Default() *Config {
	root := defaultRoute()
	root.groupBy = []string{"alertname"}
	root.receiver = &receiver{integrations: []Integration{{Kind: Pager}}}
	return &Config{root: root, assumed: []string{"Alertmanager groups alerts by name, waits 30 s, and pages a person."}}
}

// Alert is one time span in which an alert fired. Times count from the start of the run.
type Alert struct {
	Labels     map[string]string // with alertname
	FiredAt    time.Duration
	Resolved   bool
	ResolvedAt time.Duration
}

func (a Alert) firesAt(at time.Duration) bool {
	return a.FiredAt <= at && (!a.Resolved || at < a.ResolvedAt)
}

// Kind says how an integration reaches a person.
type Kind string

// The kinds of integrations. Nobody can tell from the file where a webhook leads, so it counts as reaching a person.
const (
	Pager   Kind = "pager"
	Chat    Kind = "chat"
	Mail    Kind = "mail"
	Ticket  Kind = "ticket"
	Webhook Kind = "webhook"
)

// Integration is one way in which a receiver sends messages.
type Integration struct {
	Product string // such as PagerDuty; empty for mail, webhooks and in the Default
	Kind    Kind

	sendsResolved bool
}

// String returns words such as "Slack (chat)" or "mail".
func (i Integration) String() string {
	if i.Product == "" {
		return string(i.Kind)
	}
	return i.Product + " (" + string(i.Kind) + ")"
}

// Notification is a message with at least one firing alert.
type Notification struct {
	At       time.Duration
	Receiver string // empty in the Default
	Via      []Integration
	Firing   []int // indexes of the alerts that it lists
	New      []int // those that the last message did not list; none if it only repeats them
}

// By returns the integrations in words, such as "PagerDuty (pager) and mail".
func (n Notification) By() string {
	var names []string
	for _, i := range n.Via {
		if !slices.Contains(names, i.String()) {
			names = append(names, i.String())
		}
	}
	return words.And(names)
}

// Fate is what became of one alert.
type Fate struct {
	First *Notification // the first message that lists it, or nil
	Why   string        // a clause that says why it reached nobody, if First is nil
}

// Outcome is what Alertmanager did with the alerts of a run.
type Outcome struct {
	Notifications []Notification // in the order of time
	Fates         []Fate         // one for each alert, in their order
	Assumptions   []string       // sentences
}
