package check

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/robfig/cron/v3"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/shell"
	"statefulsim/scenarios/waits"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// dump is a command of a Job or a CronJob that copies a database.
type dump struct {
	by       string // "CronJob nightly"
	home     string // its namespace
	tool     string // "mysqldump"
	image    string // where that runs
	from     string // the host that it copies from, "" if that is unknown
	script   string // all words of the container's commands
	schedule string // "" for a Job
	stopped  bool   // the CronJob is suspended
	pod      *corev1.PodSpec
	mounts   []corev1.VolumeMount
}

// dumpTools are the programs that copy a database, with the words that have to follow.
var dumpTools = map[string]string{
	"mysqldump": "", "mariadb-dump": "", "mariabackup": "", "mariadb-backup": "", "xtrabackup": "", "mysqlsh": "dump", "pg_dump": "", "pg_dumpall": "", "pg_basebackup": "",
	"mongodump": "", "pgbackrest": "", "wal-g": "", "etcdctl": "snapshot save", "vault": "snapshot save", "consul": "snapshot save", "redis-cli": "--rdb", "restic": "backup",
}

// dumps returns the commands in the manifests that copy a database.
func (b *baseScenario) dumps() []dump {
	return slices.DeleteFunc(b.jobs(), func(d dump) bool { return d.tool == "" })
}

// jobs returns what the Jobs and CronJobs of the manifests run, whether it copies a database or not.
func (b *baseScenario) jobs() (all []dump) {
	for _, m := range b.Objects {
		d := dump{home: m.Object.GetNamespace()}
		switch o := m.Object.(type) {
		case *batchv1.CronJob:
			d.pod, d.schedule, d.stopped = &o.Spec.JobTemplate.Spec.Template.Spec, o.Spec.Schedule, o.Spec.Suspend != nil && *o.Spec.Suspend
		case *batchv1.Job:
			d.pod = &o.Spec.Template.Spec
		default:
			continue
		}
		d.by = m.Object.GetObjectKind().GroupVersionKind().Kind + " " + trace.Name(d.home, m.Object.GetName())
		d.read(b)
		all = append(all, d)
	}
	return all
}

// variable finds what a script takes from its environment.
var variable = lazy.Regexp(`\$\{?([A-Za-z_][A-Za-z0-9_]*)`)

// read looks for the command in the containers and in the scripts that they mount.
func (d *dump) read(b *baseScenario) {
	around := waits.Surroundings{Namespace: d.home, ConfigMap: b.ConfigMap(d.home)}
	for _, c := range slices.Concat(d.pod.InitContainers, d.pod.Containers) {
		vars := around.Variables(&c)
		var lines strings.Builder
		for _, command := range d.commands(&c, around, vars) {
			lines.WriteString(software.Uncommented(strings.Join(command, " ")) + "\n")
			if tool := toolOf(command); tool != "" && d.tool == "" {
				d.tool, d.image, d.from = tool, c.Image, hostOf(command, vars)
			}
		}
		d.script += lines.String()
		d.mounts = append(d.mounts, c.VolumeMounts...)
		for _, e := range c.Env {
			d.script += e.Value + "\n"
		}
		added := map[string]bool{}
		for _, used := range variable.FindAllStringSubmatch(d.script, -1) {
			if value, known := vars(used[1]); known && !added[value] {
				d.script, added[value] = d.script+value+"\n", true
			}
		}
	}
}

// commands returns the words of all commands that a container runs, those of mounted scripts included.
func (d *dump) commands(c *corev1.Container, around waits.Surroundings, vars shell.Variables) (all [][]string) {
	work := shell.Reading()
	scripts := []string{}
	seen := map[string]bool{}
	add := func(command []string) {
		all = append(all, command)
		for i, word := range command {
			if invoked, is := shell.Invoked(command[i:]); is && invoked.Text != "" {
				scripts = append(scripts, invoked.Text)
			} else if text := d.mounted(c, around, word); text != "" {
				scripts = append(scripts, text)
			}
		}
	}
	var first []string
	for _, argument := range slices.Concat(c.Command, c.Args) {
		first = append(first, waits.Expanded(argument, vars))
	}
	add(first)
	for len(scripts) > 0 && work.Excess == "" {
		text := scripts[0]
		if scripts = scripts[1:]; seen[text] {
			continue
		}
		seen[text] = true
		d.script += software.Uncommented(text) + "\n" // with the files to which it writes
		for _, command := range work.Commands(text, vars) {
			add(command.Words)
		}
	}
	return all
}

// mounted returns the text of a file that a container mounts from a ConfigMap, or "".
func (d *dump) mounted(c *corev1.Container, around waits.Surroundings, file string) string {
	for _, mount := range c.VolumeMounts {
		key, below := strings.CutPrefix(path.Clean(file), path.Clean(mount.MountPath))
		for i := range d.pod.Volumes {
			v := &d.pod.Volumes[i]
			if !below || v.Name != mount.Name || v.ConfigMap == nil {
				continue
			}
			key = cmp.Or(strings.TrimPrefix(key, "/"), mount.SubPath)
			for _, item := range v.ConfigMap.Items {
				if item.Path == key {
					key = item.Key
				}
			}
			return around.ConfigMap(v.ConfigMap.Name)[key]
		}
	}
	return ""
}

// toolOf returns the program of a command that copies a database, or "".
func toolOf(command []string) string {
	for i, word := range command {
		after, is := dumpTools[path.Base(word)]
		if is && strings.Contains(strings.Join(command[i+1:], " "), after) && !strings.Contains(word, " ") {
			return path.Base(word)
		}
	}
	return ""
}

// hostOf returns the host that a command names, or "" if it is unknown.
func hostOf(command []string, vars shell.Variables) (host string) {
	for i, word := range command {
		switch {
		case (word == "-h" || word == "--host") && i+1 < len(command):
			host = command[i+1]
		case strings.HasPrefix(word, "--host="):
			host = word[len("--host="):]
		case strings.HasPrefix(word, "-h") && len(word) > 2:
			host = word[2:]
		}
	}
	if host == "" {
		host, _ = vars("PGHOST")
	}
	if !hostName.MatchString(host) {
		return ""
	}
	return host
}

// copies reports whether the command copies the set.
func (d *dump) copies(b *baseScenario, s *rules.Set) bool {
	if d.from == "" {
		return strings.Contains(d.script, s.Name) || s.Spec.ServiceName != "" && strings.Contains(d.script, s.Spec.ServiceName)
	}
	parts := strings.Split(d.from, ".")
	if len(parts) > 1 && strings.HasPrefix(parts[0], s.Name+"-") && parts[1] == s.Spec.ServiceName {
		return true
	}
	service := b.serviceOf(d.from, d.home)
	return service != nil && (s.Serves(service) || rules.Selects(service, s, rules.Replica))
}

// serviceOf returns the Service that a host name in the cluster stands for, or nil.
func (b *baseScenario) serviceOf(host, from string) *corev1.Service {
	parts := strings.Split(host, ".")
	if len(parts) > 1 {
		from = parts[1]
	}
	for _, m := range b.Objects {
		if service, is := m.Object.(*corev1.Service); is && service.Name == parts[0] && service.Namespace == from {
			return service
		}
	}
	return nil
}

// longestGap returns the longest time between two starts of a schedule, 0 if it cannot be read.
func longestGap(schedule string) (longest time.Duration) {
	starts, err := cron.ParseStandard(schedule)
	if err != nil {
		return 0
	}
	last := starts.Next(time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC))
	for range 3000 { // the working hours of a week, minute by minute
		next := starts.Next(last)
		if next.IsZero() {
			break
		}
		longest, last = max(longest, next.Sub(last)), next
	}
	return longest
}

// age says how old a copy gets.
func age(schedule string) string {
	if gap := longestGap(schedule); gap > 0 {
		return " (" + schedule + "), so the backup is up to " + words.Length(gap) + " old"
	}
	return " (" + schedule + ")"
}
