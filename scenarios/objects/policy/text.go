package policy

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// Spec returns the spec of a policy that Allowing has made, as YAML in short lines.
func Spec(p *networkingv1.NetworkPolicy) string {
	text := "spec:\n  podSelector:\n    " + selectorText(&p.Spec.PodSelector, "    ") + "\n  policyTypes: " + strings.NewReplacer(`"`, "", ",", ", ").Replace(inJSON(p.Spec.PolicyTypes))
	if p.Spec.Ingress != nil {
		text += "\n  ingress:"
	}
	for _, r := range p.Spec.Ingress {
		text += rule{r.From, r.Ports}.text("from")
	}
	if p.Spec.Egress != nil {
		text += "\n  egress:"
	}
	for _, r := range p.Spec.Egress {
		text += rule{r.To, r.Ports}.text("to")
	}
	return text
}

func (r rule) text(direction string) string {
	var lines []string
	for _, peer := range r.peers { // at most one
		var fields []string
		if peer.IPBlock != nil {
			fields = append(fields, "ipBlock: {cidr: "+source.Scalar(peer.IPBlock.CIDR)+"}")
		}
		if peer.NamespaceSelector != nil {
			fields = append(fields, "namespaceSelector:\n        "+selectorText(peer.NamespaceSelector, "        "))
		}
		if peer.PodSelector != nil {
			fields = append(fields, "podSelector:\n        "+selectorText(peer.PodSelector, "        "))
		}
		lines = append(lines, direction+":", "- "+strings.Join(fields, "\n      "))
	}
	if r.ports != nil {
		lines = append(lines, "ports:")
	}
	for _, p := range r.ports {
		lines = append(lines, "- {port: "+p.Port.String()+", protocol: "+string(*p.Protocol)+"}")
	}
	if lines == nil {
		return "\n  - {}"
	}
	return "\n  - " + strings.Join(lines, "\n    ")
}

// selectorText writes a selector whose first line is indented already.
func selectorText(s *metav1.LabelSelector, indent string) string {
	if empty(s) {
		return "{}"
	}
	var lines []string
	if len(s.MatchLabels) > 0 {
		lines = append(lines, "matchLabels:")
	}
	for _, key := range slices.Sorted(maps.Keys(s.MatchLabels)) {
		lines = append(lines, "  "+labelText(key)+": "+labelText(s.MatchLabels[key]))
	}
	if len(s.MatchExpressions) > 0 {
		lines = append(lines, "matchExpressions: "+inJSON(s.MatchExpressions))
	}
	return strings.Join(lines, "\n"+indent)
}

// labelText quotes what kubectl would read as a number or a boolean.
func labelText(text string) string {
	if text == "" || text[0] <= '9' || slices.Contains([]string{"true", "false", "null", "yes", "no", "on", "off", "y", "n"}, strings.ToLower(text)) {
		return `"` + text + `"`
	}
	return text
}

func inJSON(value any) string {
	text, _ := json.Marshal(value) // the types of the API always can be
	return string(text)
}

// Lacking says which of some connections are barred, by groups: "connections between the members of db (port 2380) and from db to DNS".
func (r *Rules) Lacking(connections []Connection) string {
	barred := slices.DeleteFunc(slices.Clone(connections), func(c Connection) bool { return r.Judge(c).Passage != Barred })
	var ways []string
	ports := map[string][]string{}
	for _, c := range barred {
		way := wayOf(c, barred)
		if !slices.Contains(ways, way) {
			ways = append(ways, way)
		}
		if port := strconv.Itoa(int(c.Port.Number)); c.To.Is == Pod && !slices.Contains(ports[way], port) {
			ports[way] = append(ports[way], port)
		}
	}
	for i, way := range ways {
		if has := ports[way]; has != nil && !slices.Contains(has, "0") {
			ways[i] += " (" + words.Plural(len(has), "port ", "ports ") + strings.Join(has, ", ") + ")"
		}
	}
	return "connections " + words.And(ways)
}

// wayOf names the groups at the ends of a connection, in the same words as for the way back if that is among all.
func wayOf(c Connection, all []Connection) string {
	from, to := c.From.Group, c.To.Group
	switch {
	case c.From.Pod != "" && from == to:
		return "between the members of " + to
	case slices.ContainsFunc(all, func(back Connection) bool { return back.From.Group == to && back.To.Group == from }):
		return "between " + min(from, to) + " and " + max(from, to)
	}
	return "from " + from + " to " + to
}
