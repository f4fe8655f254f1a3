package lang

import (
	"maps"
	"net/netip"
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// Labels are those of a client's pod, as "app=web,tier=front". A Client stays comparable that way.
type Labels string

// Set returns the labels by their keys.
func (l Labels) Set() map[string]string {
	set, _ := labels.ConvertSelectorToLabelsMap(string(l)) // they were checked when they were read
	return set
}

// someLabels is a mapping of labels.
var someLabels = value[Labels]{mappingOf(anything), func(d *source.Decoder, n *source.Node) Labels {
	set := d.Labels(n)
	if n.Kind == source.Mapping && len(set) == 0 {
		d.Wrong(n, "no label is listed", "for a pod without labels, say only where it runs: runsIn: default")
	}
	return Labels(labels.Set(set).String())
}, func(l Labels) string {
	var pairs source.Pairs
	set := l.Set()
	for _, key := range slices.Sorted(maps.Keys(set)) {
		pairs.Add(source.Scalar(key), source.Scalar(set[key]))
	}
	return pairs.String()
}}

// anAddress is an IP address.
var anAddress = value[string]{aText, func(d *source.Decoder, n *source.Node) string {
	text := d.Text(n)
	if a, err := netip.ParseAddr(text); err != nil || a.Zone() != "" {
		d.Wrong(n, words.Quoted(text)+" is not an IP address", "write it like 203.0.113.7")
	}
	return text
}, source.Scalar}
