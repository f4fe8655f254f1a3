package narration

import (
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
)

// request words a program's write to the API server: "An admin scales the StatefulSet mysql". It is "" for routine, and for a refused one.
func (t *teller) request(e *record.Event, a lang.Request) string {
	if a.Routine() || t.missed(e) {
		return ""
	}
	to := a.To()
	verb := map[string]string{"scale": "scales", "eviction": "evicts", "binding": "schedules", "token": "gets a token for"}[to.Subresource]
	switch {
	case verb != "":
	case a.Applies():
		verb = "applies"
	case a.Verb == "POST":
		verb = "creates"
	case a.Verb == "DELETE":
		verb = "deletes"
	default:
		verb = "changes"
	}
	who := a.Client() + " "
	if a.Client() == "kubectl" || a.Client() == "k9s" {
		who = admin
	}
	return words.Printable(who + verb + " " + requested(to.Resource, a.Name()))
}

// requested names the object of a request, or all of its kind.
func requested(resource, name string) string {
	if name == "" {
		return resource
	}
	for _, kind := range kinds.All() {
		if kind.GroupResource().Resource == resource {
			return "the " + strings.Replace(kind.String(), "PersistentVolumeClaim", "claim", 1) + " " + name
		}
	}
	return resource + "/" + name
}
