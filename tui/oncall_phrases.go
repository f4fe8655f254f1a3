package tui

import (
	"fmt"
	"time"
)

// dutyPhrase is a format for fmt in both languages of the course.
type dutyPhrase struct{ en, zh string }

func (d *duty) say(p dutyPhrase, values ...any) string {
	if d.o.Language == "zh" {
		return fmt.Sprintf(p.zh, values...)
	}
	return fmt.Sprintf(p.en, values...)
}

// span words a duration in whole seconds.
func (d *duty) span(length time.Duration) string {
	seconds := int(length.Round(second) / second)
	switch {
	case seconds < 60:
		return d.say(dutyPhrase{"%d s", "%d 秒"}, seconds)
	case seconds%60 == 0:
		return d.say(dutyPhrase{"%d min", "%d 分钟"}, seconds/60)
	}
	return d.say(dutyPhrase{"%d min %d s", "%d 分 %d 秒"}, seconds/60, seconds%60)
}

// During the incident.
var (
	dutyTitle      = dutyPhrase{"On call: incident %d", "值班：%d 号故障"}
	dutySincePage  = dutyPhrase{"%s since the page", "告警后 %s"}
	dutyPaused     = dutyPhrase{"paused, ", "已暂停，"}
	dutyPage       = dutyPhrase{"PAGE  ", "告警  "}
	dutyReady      = dutyPhrase{"Pods Ready: %d of %d. ", "就绪的 Pod：%d/%d。"}
	dutyServed     = dutyPhrase{"Writes succeed.", "写入正常。"}
	dutyFailing    = dutyPhrase{"Writes fail: %v", "写入失败：%v"}
	dutyHolding    = dutyPhrase{"Writes succeed. Repaired if this lasts another %s.", "写入正常。再保持 %s即算修复。"}
	dutyBelow      = dutyPhrase{"↓ %d more", "↓ 还有 %d 行"}
	dutyWider      = dutyPhrase{"→ more columns", "→ 更多列"}
	dutyRunning    = dutyPhrase{"(kubectl has not finished. You can type other commands.)", "（kubectl 尚未结束，可以继续输入其他命令。）"}
	dutyEarlier    = dutyPhrase{"… Press 8 for the earlier lines.", "……按 8 查看前面的输出。"}
	dutyRecall     = dutyPhrase{"(: then ↑ brings the line back)", "（按 : 再按 ↑ 可找回这一行）"}
	dutyNoCommands = dutyPhrase{"You have not changed anything yet.", "你还没有做任何修改。"}
	dutyUnchanged  = dutyPhrase{"Edit cancelled, no changes made.", "已取消编辑，没有任何修改。"}
	dutyTooSmall   = dutyPhrase{"sim needs %d×%d", "窗口至少要 %d×%d"}
	dutyComparing  = dutyPhrase{"Simulating the best known fix…", "正在模拟已知最佳修复……"}

	dutyDeleting = dutyPhrase{
		"(kubectl waits for the deletion to finish. You can type other commands.)",
		"（kubectl 正在等待删除完成，可以继续输入其他命令。）",
	}
	dutyOnlyKubectl = dutyPhrase{
		"On call you have only kubectl. For examples, press ?.",
		"值班时只能使用 kubectl。按 ? 查看示例。",
	}
	dutyGiveUp = dutyPhrase{
		"End the exercise and see the cause? Press y, or any other key to continue.",
		"结束练习并查看原因？按 y 确认，按其他键继续。",
	}
	dutyLeft = dutyPhrase{
		"You left before the debrief. To start again: sim learn --on-call %d",
		"你在复盘之前退出了。重新开始：sim learn --on-call %d --lang zh",
	}
)

var dutyRules = []dutyPhrase{
	{
		"You are on call. You see what kubectl shows and which errors the client gets. " +
			"Find the cause, and repair it without losing data. There is no undo.",
		"今天你值班。你能看到的只有 kubectl 的输出和客户端收到的错误。请找出原因并修复，不要丢数据。操作无法撤销。",
	},
	{
		"The incident is repaired when all of the database's pods have been Ready for a minute, " +
			"and every write in that minute has succeeded.",
		"数据库的所有 Pod 持续就绪一分钟，且期间的写入全部成功，就算修复完成。",
	},
	{
		"Press : to type a kubectl command, or 1 to 7 for live tables. Space pauses the clock, and > skips 30 seconds.",
		"按 : 输入 kubectl 命令，按 1 到 7 查看实时表格。空格键暂停时钟，> 快进 30 秒。",
	},
}

// dutyExamples stand in for kubectl's manual. They are the same in every incident.
var dutyExamples = []struct {
	title dutyPhrase
	lines []string
}{
	{dutyPhrase{"To look, press : and type (the word kubectl is optional)", "查看：按 : 后输入（可以省略 kubectl）"}, []string{
		"get KIND [NAME] [-o wide|yaml] [--show-labels]      describe KIND NAME",
		"logs POD [-p]      events      rollout history sts NAME [--revision=N]",
	}},
	{dutyPhrase{"To change the cluster", "修改集群"}, []string{
		`edit KIND NAME      patch KIND NAME -p '{"spec": …}'      apply -f FILE`,
		"delete KIND NAME [--force] [--cascade=orphan]      label KIND NAME KEY=VALUE",
		"scale sts NAME --replicas=N      set image sts/NAME CONTAINER=IMAGE",
		"rollout undo|restart sts NAME      cordon|uncordon|drain NODE",
		"taint node NODE KEY[=VALUE]:NoSchedule|NoExecute[-]",
		"KEY: node.kubernetes.io/not-ready|unreachable|out-of-service|disk-pressure|…",
		"annotate KIND NAME KEY=VALUE      admin POD etcdctl …",
	}},
}

var dutyAdvice = []dutyPhrase{
	{
		"Follow a write from the Service to the pod, and on to its node and volume. " +
			"The Events are at the end of describe: G goes there, and g goes back.",
		"沿着一次写入排查：从 Service 到 Pod，再到节点和卷。事件在 describe 输出的末尾：按 G 跳到末尾，按 g 回到开头。",
	},
	{
		"After you change a StatefulSet, check that its pods were replaced. " +
			"Its controller can wait many minutes to retry after errors, but any change to the StatefulSet wakes it.",
		"修改 StatefulSet 之后，要确认 Pod 真的被替换了。控制器出错后可能要等很多分钟才重试，但对 StatefulSet 的任何修改都会唤醒它。",
	},
	{
		"Each mark beside the client is 5 seconds of writes: ▪ all succeeded, ✗ some failed. " +
			"The clock stops in this help and in the editor.",
		"客户端旁边的每个标记代表 5 秒内的写入：▪ 全部成功，✗ 有失败。查看帮助和使用编辑器时，时钟会暂停。",
	},
}

// In the debrief.
var (
	dutyRepaired    = dutyPhrase{"✓ You repaired the incident.", "✓ 你修复了故障。"}
	dutyGaveUp      = dutyPhrase{"✗ The incident was not repaired.", "✗ 故障没有修复。"}
	dutyYou         = dutyPhrase{"You", "你"}
	dutyBest        = dutyPhrase{"Best known fix", "已知最佳修复"}
	dutyNotRepaired = dutyPhrase{"not repaired", "未修复"}
	dutyCounting    = dutyPhrase{"%s and counting", "%s，仍在持续"}
	dutyCause       = dutyPhrase{"Cause: %s", "原因：%s"}
	dutyClues       = dutyPhrase{"Where you could find the cause:", "可以从这些地方找到原因："}
	dutyClue        = dutyPhrase{`%s: "%s"`, "%s：“%s”"}
	dutyClientError = dutyPhrase{"The client's error", "客户端的错误"}
	dutyTimeline    = dutyPhrase{"What happened, counted from the page", "事情经过（以告警时刻为零点，英文）"}
	dutyPaged       = dutyPhrase{"You are paged.", "你收到告警。"}

	dutyRepairedWithLoss = dutyPhrase{
		"✗ The database works again, but acknowledged writes were lost.",
		"✗ 数据库恢复了，但丢失了已确认的写入。",
	}
	dutyPace = dutyPhrase{
		"The best known fix starts %s after the page: with your first change, or after %s at the latest. " +
			"Downtime includes the time before the page.",
		"已知最佳修复在告警后 %s开始：与你的第一次修改同时，最迟不超过 %s。停机时间包含告警之前的部分。",
	}
	dutyFigures = [...]dutyPhrase{
		{"Downtime", "停机时间"},
		{"Acknowledged writes lost", "丢失的已确认写入"},
		{"From the page to the repair", "从告警到修复"},
		{"Changes to the cluster", "修改集群的次数"},
	}
)

// dutyKey is an entry in a line of keys.
type dutyKey struct {
	key  string
	does dutyPhrase
}

var (
	dutyScrollKey = dutyKey{"↑↓", dutyPhrase{"scroll", "滚动"}}
	dutyFilterKey = dutyKey{"/", dutyPhrase{"filter", "过滤"}}
	dutyBackKey   = dutyKey{"esc", dutyPhrase{"back", "返回"}}
	dutyHelpKey   = dutyKey{"?", dutyPhrase{"help", "帮助"}}
	dutyQuitKey   = dutyKey{"q", dutyPhrase{"quit", "退出"}}

	// The debrief opens by itself, so this key must be one that nobody presses at work.
	dutyExploreKey = dutyKey{"x", dutyPhrase{"explore your run", "回看你的操作"}}

	dutyKeys = []dutyKey{
		{":", dutyPhrase{"kubectl", "kubectl"}},
		{"space", dutyPhrase{"pause", "暂停"}},
		{">", dutyPhrase{"skip 30 s", "快进 30 秒"}},
		dutyHelpKey,
		{"q", dutyPhrase{"give up", "放弃"}},
	}
	dutyRowKeys = []dutyKey{
		{"↑↓", dutyPhrase{"select", "选择"}},
		{"d", dutyPhrase{"describe", "详情"}},
		{"l", dutyPhrase{"logs", "日志"}},
		{"y", dutyPhrase{"YAML", "YAML"}},
		{"e", dutyPhrase{"edit", "编辑"}},
		{"ctrl-d", dutyPhrase{"delete", "删除"}},
		dutyFilterKey,
	}
	dutyOutputKeys = []dutyKey{dutyScrollKey, {"g G", dutyPhrase{"top, end", "开头、末尾"}}, dutyFilterKey, dutyBackKey}
	dutyPromptKeys = []dutyKey{{"enter", dutyPhrase{"confirm", "确认"}}, dutyBackKey}
	dutyTextKeys   = map[dutyStage][]dutyKey{
		dutyBriefing: {{"enter", dutyPhrase{"start the clock", "开始计时"}}, dutyHelpKey, dutyQuitKey},
		dutyHelp:     {dutyBackKey},
		dutyDebrief:  {dutyScrollKey, dutyExploreKey, dutyQuitKey},
	}
)
