package capture

import (
	"bytes"
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// filter treats a text as package redact treats a config file in a Secret. A word stays if it is a name in the cluster, a harmless number, or one that sim
// looks for. Any other gets a stand-in.
type filter struct {
	table *redact.Table
	done  map[string]string
}

// shellWords are those without which a script does not parse, or does something else. The shell's parser knows them, so sim does not look for them.
const shellWords = `if then elif else fi for in do done while until case esac select function time declare local export readonly typeset let eval
	exec set unset shift return break continue exit trap test source read printf echo true false cd wait EOF HOSTNAME BASH_REMATCH`

// apiWords has the words of the constants, keys and messages that Kubernetes defines or sim reads. TestAPIWords writes it.
//
//go:embed apiwords.txt
var apiWords string

func newFilter(d *lang.Dump) *filter {
	f := &filter{redact.New(), map[string]string{}}
	f.table.Public(strings.Fields(shellWords)...)
	f.table.Public(strings.Fields(apiWords)...)
	var taken []byte
	for _, obj := range d.Objects {
		f.table.Public(obj.GetName(), obj.GetName()+"-", obj.GetNamespace()) // a script may add an ordinal
		for _, standIn := range redact.StandIn.FindAllString(string(marshalled(obj)), -1) {
			taken = append(append(taken, standIn...), ' ')
		}
		switch o := obj.(type) {
		case *corev1.Pod:
			f.names(&o.Spec)
		case *appsv1.StatefulSet:
			f.names(&o.Spec.Template.Spec)
		case *corev1.ConfigMap:
			for key := range o.Data {
				f.table.Public(strings.Split(key, ".")...)
			}
		}
	}
	f.table.Learn([]*source.Node{{Kind: source.String, Text: string(bytes.TrimSpace(taken))}}) // so that no other word gets one of them
	return f
}

// names lets scripts keep the names of variables and directories.
func (f *filter) names(spec *corev1.PodSpec) {
	for _, c := range slices.Concat(spec.InitContainers, spec.Containers) {
		for _, v := range c.Env {
			f.table.Public(v.Name)
		}
		for _, m := range c.VolumeMounts {
			f.table.Public(strings.FieldsFunc(m.MountPath+"/"+m.SubPath, func(r rune) bool { return r == '/' || r == '.' })...)
		}
	}
}

// words returns a text with stand-ins.
func (f *filter) words(text string) string {
	safe, known := f.done[text]
	if !known {
		safe = dashedWord.ReplaceAllStringFunc(f.redacted(text), func(w string) string {
			number, endsLogin := strings.CutSuffix(strings.TrimLeft(w, "-:"), "@")
			isPassword := endsLogin && w[0] == ':' // as in user:1234@host
			if numeral.MatchString(number) && (isPassword || !isHarmlessNumber(number)) {
				return strings.Replace(w, number, f.redacted("number"+number), 1) // package redact keeps numbers, but no unknown word
			}
			return w
		})
		f.done[text] = safe
	}
	return safe
}

func (f *filter) redacted(text string) string {
	const more = " ;" // makes one word a file, in which the names of settings stay
	value := &source.Node{Kind: source.String, Text: text + more}
	secret := within(within(value, "settings.conf"), "stringData").With(source.Key{Name: "kind"}, &source.Node{Kind: source.String, Text: "Secret"})
	return strings.TrimSuffix(f.table.Object(secret).TextAt("stringData", "settings.conf"), more)
}

var (
	dashedWord = lazy.Regexp(`:?[\w-]+@?`)
	numeral    = lazy.Regexp(`^v?([0-9]+)[A-Za-z]{0,3}$`) // perhaps a version, or with a unit
)

// isHarmlessNumber reports whether a word is a number as short as a port, or as round as a size, a duration or a limit.
// Any other number may be a password or an account.
func isHarmlessNumber(word string) bool {
	match := numeral.FindStringSubmatch(word)
	if match == nil {
		duration, err := time.ParseDuration(word)
		return err == nil && duration.String() == word // as Kubernetes prints one: 2m40s
	}
	n, err := strconv.ParseUint(match[1], 10, 64)
	isRound := n%1000 == 0 || n%1024 == 0 || n%3600 == 0 || n&(n+1) == 0
	return len(match[1]) <= 5 || err == nil && isRound && match[1][0] != '0'
}

func within(value *source.Node, key string) *source.Node {
	return &source.Node{Kind: source.Mapping, Keys: []source.Key{{Name: key}}, Values: []*source.Node{value}}
}
