package workshop

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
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
// A value without a sentence is left out: the goal's name already says what is missing.
func plainly(findings condition.Findings) lang.Text {
	text := lang.Text{}
	for _, language := range lang.Languages {
		var sentences []string
		for _, f := range findings {
			sentences = append(sentences, sentenceOf(f, language))
		}
		text[language] = strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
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
	english := words.Length(d)
	units := strings.NewReplacer("min ", "分 ", "min", "分钟", "ms", "毫秒", "s", "秒", "h", "小时")
	// Not our prose: the symbols of units.
	return lang.Text{"en": english, "zh": units.Replace(english)}
}
