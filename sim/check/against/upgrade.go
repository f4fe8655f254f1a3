package against

import (
	"cmp"
	"path"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/check"
)

// The drills start from each version. This file finds what the way from one to the other does to the data of a set that runs in both.

// findWay reports an image that must not get the data of a set, and data that the new pods do not get.
func (c *Comparison) findWay(name string) (claims []claim) {
	o, was, is := c.after.set(name), c.before.Image(name), c.after.Image(name)
	worse := func(id, says, detail string) *Finding {
		return c.add(&Finding{Kind: Worse, ID: id, Sets: []string{name}, Says: says, Detail: detail + goAhead(id), Accepted: c.accepts(id, o)})
	}
	var software *profile.Profile
	if _, server := c.after.Server(name); server != nil {
		software = server.Profile
	}
	unread := func(why string) {
		from, _, _ := strings.Cut(was, "@")
		to, _, _ := strings.Cut(is, "@")
		if from == to {
			to = "another digest"
		}
		c.unread("the image of "+name, name+": image "+from+" → "+to+": "+why+".")
	}
	switch step := software.Step(was, is); {
	case step.Up && o.MadeFor != nil && o.MadeFor.Operator.Upgrades:
		unread(o.MadeFor.Operator.Name + " converts the data, and the database is down meanwhile")
	case step.Refused != "" && hasVolumes(c.before.set(name)):
		f := worse(versionStep, step.Refused+" in "+name+".", step.How)
		claims = append(claims, claim{f, func(t *trial) bool { return t.Image(name) == was }})
	case step != profile.Step{}:
		unread(step.Refused + step.Unknown)
	}
	key, usual := c.dataFact(name), c.usualDataDir(name)
	place := func(r *check.Reading) string { return dataPlace(r, name, key, usual) }
	from, to := place(c.before.Reading), place(c.after.Reading)
	if why, dump := c.before.Fleeting(name); why != "" && c.replaces(name) {
		worse(wiped, "The data that "+name+" has now is lost when its pods are replaced for this change.",
			"In the old version "+why+". Dump the data first and load it afterwards.").Command = dump
	} else if from != "" && from != inPod && to != "" && from != to {
		f := worse(wiped, "The new pods of "+name+" do not find the data: it is in "+from+", and they look in "+to+".", "Move the data first.")
		claims = append(claims, claim{f, func(t *trial) bool { return place(t.Reading) == from }})
	} else if why := c.doubtedDirectory(name); why != "" {
		c.unread("the data directory of "+name, name+": the new pods may not find the data, because "+why+".")
	}
	return claims
}

// doubtedDirectory says why the data directory of a StatefulSet is unknown, if the change may move it; otherwise "".
func (c *Comparison) doubtedDirectory(set string) string {
	_, was := c.before.Server(set)
	_, is := c.after.Server(set)
	if was == nil || is == nil {
		return ""
	}
	sameMounts := reflect.DeepEqual(was.Container.VolumeMounts, is.Container.VolumeMounts) &&
		!slices.ContainsFunc(is.Container.VolumeMounts, func(m corev1.VolumeMount) bool {
			from, to := sourceOfMount(was.Pods[0].Pod, &m), sourceOfMount(is.Pods[0].Pod, &m)
			return !reflect.DeepEqual(from.PersistentVolumeClaim, to.PersistentVolumeClaim)
		})
	before, after := was.Fact(fact.DataDir), is.Fact(fact.DataDir)
	switch {
	case sameMounts: // findSettings reports a change of the override itself
		return ""
	case after.Contested:
		return after.Why
	case before.Contested:
		return "in the old version " + before.Why
	}
	return ""
}

// dataFact names the setting that has the directory of the data. dataDir may be one above it, so that tells something only if it stays.
func (c *Comparison) dataFact(set string) fact.Key[string] {
	_, was := c.before.Server(set)
	_, is := c.after.Server(set)
	if was != nil && is != nil && is.Fact(fact.DataFiles).Value == "" && was.Fact(fact.DataDir).Value == is.Fact(fact.DataDir).Value {
		return fact.DataDir
	}
	return fact.DataFiles
}

// usualDataDir returns the data directory of both versions where sim cannot read it, or "". The old version has to
// mount a volume exactly where the software usually keeps its data, and no edit may tell the server of another place.
func (c *Comparison) usualDataDir(set string) string {
	_, server := c.before.Server(set)
	if server == nil || server.Profile == nil {
		return ""
	}
	dir := profile.Usual(server.Profile, fact.DataDir)
	if said := cmp.Or(server.Fact(fact.DataFiles).Value, server.Fact(fact.DataDir).Value, dir); said != dir {
		return ""
	}
	isMounted := func(m corev1.VolumeMount) bool { return path.Clean(m.MountPath) == dir }
	mayRedirect := func(e *edit) bool {
		if o := e.object(); o != c.after.set(set) {
			return o.kind == "ConfigMap" || o.kind == "Secret"
		}
		return e.in("command", "args", "env", "envFrom", "workingDir", "initContainers", "volumes") ||
			c.before.Image(set) != c.after.Image(set)
	}
	if !slices.ContainsFunc(server.Container.VolumeMounts, isMounted) || slices.ContainsFunc(c.edits, mayRedirect) {
		return ""
	}
	return dir
}

const inPod = "storage that goes with the pod"

// dataPlace returns where on which claim the server of a set keeps its data, or inPod; "" if that is not known.
// usual is the result of usualDataDir.
func dataPlace(r *check.Reading, set string, key fact.Key[string], usual string) string {
	w, server := r.Server(set)
	if server == nil {
		return ""
	}
	dir, place, longest := server.Fact(key), inPod, -1
	if dir.Ground == settings.Unknown || dir.Value == "" {
		dir.Value = usual
	}
	if !path.IsAbs(dir.Value) {
		return ""
	}
	for _, m := range server.Container.VolumeMounts {
		rest, is := strings.CutPrefix(dir.Value+"/", path.Clean(m.MountPath)+"/")
		if !is || len(m.MountPath) < longest {
			continue
		}
		longest, place = len(m.MountPath), path.Join("/", m.SubPath, m.SubPathExpr, rest)+" of the claim "
		switch v := sourceOfMount(w.Pod(0), &m); {
		case v.PersistentVolumeClaim != nil:
			place += v.PersistentVolumeClaim.ClaimName
		case v.EmptyDir != nil:
			place = inPod
		default:
			place = ""
		}
	}
	return place
}

// sourceOfMount returns the volume behind a mount. A claim template counts more than a volume of the same name.
func sourceOfMount(pod *settings.Pod, m *corev1.VolumeMount) corev1.VolumeSource {
	at := slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name })
	if at < 0 || slices.Contains(pod.Claims, m.Name) {
		return corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: m.Name}}
	}
	return pod.Spec.Volumes[at].VolumeSource
}
