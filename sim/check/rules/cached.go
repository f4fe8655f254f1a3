package rules

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
)

var (
	// lifetime finds settings that say how long something is cached, and queued those of what else people use Redis for.
	lifetime = lazy.Regexp(`(?i)^(?:\w+_)?CACHE_(?:\w+_)?(?:TTL|EXPIR\w*|MAX_?AGE)(?:_\w+)?$`)
	queued   = lazy.Regexp(`(?i)queue|session|broker|celery|sidekiq|bull|resque|pub_?sub|channel_layer`)
)

// cachedFor is the setting by which all who are told the name of a Redis say that they cache something, while nothing says that they use it for more; "" if there is none.
func (m *Manifests) cachedFor(s *Set) (setting string) {
	var names []string
	for _, o := range m.Objects {
		if service, is := o.Object.(*corev1.Service); is && Selects(service, s, "") {
			names = append(names, regexp.QuoteMeta(service.Name))
		}
	}
	if names == nil {
		return ""
	}
	named := regexp.MustCompile(`(?:^|[^a-z0-9-])(?:` + strings.Join(names, "|") + `)(?:[^a-z0-9-]|$)`)
	for _, o := range m.Objects {
		for _, told := range variablesOf(o.Object) {
			if o.Object == scenarios.Object(s.StatefulSet) || !slices.ContainsFunc(slices.Collect(maps.Values(told)), named.MatchString) {
				continue
			}
			keys := slices.Sorted(maps.Keys(told))
			at := slices.IndexFunc(keys, lifetime.MatchString)
			if at < 0 || queued.MatchString(strings.Join(keys, " ")) {
				return ""
			}
			setting = keys[at]
		}
	}
	return setting
}

// variablesOf are those that an object gives to programs: the values of a ConfigMap or a Secret, or the variables of each container.
func variablesOf(object scenarios.Object) (all []map[string]string) {
	if from, is := settingsOf(object); is {
		return []map[string]string{from.data}
	}
	if template := templateOf(object); template != nil {
		for _, c := range template.Spec.Containers {
			told := map[string]string{"": strings.Join(slices.Concat(c.Command, c.Args), " ")}
			for _, v := range c.Env {
				told[v.Name] = v.Value
			}
			all = append(all, told)
		}
	}
	return all
}
