package workshop

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
)

// field matches a field of a named object, as conditions write it: client.shop.lost, or pod["db-0"].ready.
var field = lazy.Regexp(`^(\w+)(?:\.|\[")([^"\].]+)(?:"\])?\.(\w+)$`)

// values has a sentence for each field that goals commonly test. Its arguments are the object's name and the value.
var values = map[string]lang.Text{
	"client.maxOutageSeconds": {"en": "%s had no successful request for %v.", "zh": "%s 连续 %v没有一次请求成功。"},
	"client.lost":             {"en": "%s lost %v of its acknowledged writes.", "zh": "%s 丢了 %v 次已确认的写入。"},
	"client.acknowledged":     {"en": "%s had %v of its requests acknowledged.", "zh": "%s 有 %v 次请求得到确认。"},
	"client.failed":           {"en": "%[2]v of the requests from %[1]s failed.", "zh": "%s 有 %v 次请求失败。"},
	"client.found":            {"en": "%s found its data in %v of its reads.", "zh": "%s 有 %v 次读到了数据。"},
	"set.replicas":            {"en": "The StatefulSet %s has replicas: %v.", "zh": "StatefulSet %s 的副本数是 %v。"},
	"set.readyReplicas":       {"en": "%s has %v of its pods Ready.", "zh": "%s 有 %v 个 Pod 就绪。"},
	"set.updatedReplicas":     {"en": "%s has %v of its pods at the latest revision.", "zh": "%s 有 %v 个 Pod 是最新版本。"},
	"set.writable":            {"en": "%s accepts writes on %v of its pods.", "zh": "%s 有 %v 个 Pod 接受写入。"},
	"pod.restarts":            {"en": "The restart count of %s is %v.", "zh": "%s 重启了 %v 次。"},
	"pod.node":                {"en": "%s is on the node %v.", "zh": "%s 在节点 %v 上。"},
	"pod.image":               {"en": "%s has the image %v.", "zh": "%s 的镜像是 %v。"},
	"claim.volume":            {"en": "The PVC %s is bound to %v.", "zh": "PVC %s 绑定的是 %v。"},
}

// absences has the sentences for fields that are false or empty. Their argument is the object's name.
var absences = map[string]lang.Text{
	"pod.ready":    {"en": "%s is not Ready.", "zh": "%s 未就绪。"},
	"pod.node":     {"en": "%s is not on any node.", "zh": "%s 不在任何节点上。"},
	"claim.volume": {"en": "The PVC %s is not bound.", "zh": "PVC %s 尚未绑定。"},
	"job.complete": {"en": "The Job %s has not completed.", "zh": "Job %s 没有完成。"},
}

// plainly puts the decisive values of a goal into sentences, because learners do not know the language of conditions.
// A value without a sentence is left out. If none has one, it says when to look at the run.
func plainly(o *sim.Outcome) lang.Text {
	when := lang.Text{"en": "This had not happened %s into the run.", "zh": "运行到 %s时，这件事仍未发生。"}
	if o.Once {
		when = lang.Text{"en": "This was not true %s into the run.", "zh": "运行到 %s时，这一条不成立。"}
	}
	text := lang.Text{}
	for _, language := range lang.Languages {
		var sentences []string
		for _, f := range o.Values {
			sentences = append(sentences, sentenceOf(f, language))
		}
		sentences = slices.DeleteFunc(sentences, func(s string) bool { return s == "" })
		text[language] = cmp.Or(strings.Join(sentences, " "), fmt.Sprintf(when.In(language), Length(o.At).In(language)))
	}
	return text
}

func sentenceOf(f condition.Finding, language string) string {
	parts := field.FindStringSubmatch(f.Part)
	if parts == nil || f.Value == nil {
		return ""
	}
	key, name, value := parts[1]+"."+parts[3], parts[2], f.Value
	if seconds, is := value.(float64); is {
		value = Length(time.Duration(seconds * float64(time.Second))).In(language)
	}
	isAbsent := f.Value == false || f.Value == ""
	switch {
	case isAbsent && absences[key] != nil:
		return fmt.Sprintf(absences[key].In(language), name)
	case values[key] != nil:
		return words.Printable(fmt.Sprintf(values[key].In(language), name, value))
	}
	return ""
}

// Length returns a length of time as people say it.
func Length(d time.Duration) lang.Text {
	seconds := int(d.Round(time.Second).Seconds())
	said := func(en, zh string, args ...any) lang.Text {
		return lang.Text{"en": fmt.Sprintf(en, args...), "zh": fmt.Sprintf(zh, args...)}
	}
	switch {
	case d < 10*time.Second:
		return said("%.2g s", "%.2g 秒", d.Round(time.Millisecond).Seconds())
	case d >= time.Hour:
		return said("%d h %d min", "%d 小时 %d 分", seconds/3600, seconds/60%60)
	case seconds < 60:
		return said("%d s", "%d 秒", seconds)
	case seconds%60 == 0:
		return said("%d min", "%d 分钟", seconds/60)
	}
	return said("%d min %d s", "%d 分 %d 秒", seconds/60, seconds%60)
}
