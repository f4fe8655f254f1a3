package diagram

import (
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// Sign returns the character that stands for a state.
func (s BackupState) Sign() string { return backupWords[s].sign }

// Title returns the state in a word or two.
func (s BackupState) Title() lang.Text {
	return lang.Text{"en": backupWords[s].english, "zh": backupWords[s].chinese}
}

var backupWords = map[BackupState]struct{ sign, english, chinese string }{
	Running:   {"◔", "running", "进行中"},
	Stuck:     {"!", "cannot start", "无法启动"},
	Completed: {"✓", "completed", "已完成"},
	Failed:    {"✗", "failed", "失败"},
	Missed:    {"○", "missed", "未执行"},
	Empty:     {"∅", "has no tables", "没有任何表"},
	Deleted:   {"–", "deleted or lost", "已删除或丢失"},
}

// Clock words an instant as the story does.
func (t *Timeline) Clock(at time.Duration) string { return words.Clock(at, t.Length) }

// Amount is the place in a Headline for its amount, which changes far more often than the sentence.
const Amount = "{amount}"

// Headline says what a restore would lose: a number of writes, or a length of time if the run has no writer.
func (t *Timeline) Headline(r Restore) (sentence lang.Text, amount string) {
	switch {
	case len(t.writes) == 0 && r.From == nil:
		return text("No data is backed up.", "没有任何数据得到备份。"), ""
	case len(t.writes) == 0:
		age := (r.At - r.Reaches).Round(time.Second)
		if age > 10*time.Minute {
			age = age.Round(time.Minute)
		}
		return text("A restore now would lose the writes of the last %s.", "现在恢复会丢失最近 %s 的写入。", Amount),
			words.Span(age)
	}
	writes := text("%s acknowledged "+words.Plural(r.Loses, "write", "writes"), "%s 条已确认的写入", Amount)
	switch {
	case r.From == nil:
		sentence = text("Not backed up: %s.", "尚未备份：%s。", writes)
	case r.From.Archive:
		sentence = text("Without the archived log, a restore now would lose %s.", "不用归档日志，现在恢复会丢失 %s。", writes)
	default:
		sentence = text("A restore now would lose %s.", "现在恢复会丢失 %s。", writes)
	}
	return sentence, words.Thousands(r.Loses)
}

// Caption names the backup that a restore would use, and counts those that have gone wrong since.
func (t *Timeline) Caption(r Restore) lang.Text {
	caption := text("There is no backup to restore.", "没有可以恢复的备份。")
	if r.From != nil {
		caption = text("The newest backup, %s, has the writes up to %s.", "最新的备份（%s）包含截至 %s 的写入。",
			r.From.Name, t.Clock(r.Reaches))
	}
	if r.From != nil && r.From.Of != "" && len(t.writes) > 1 {
		caption = sentences(caption, text("It covers only the StatefulSet %s.", "它只包含 StatefulSet %s。", r.From.Of))
	}
	if len(r.Trouble) == 0 {
		return caption
	}
	return sentences(caption, text("Since %s, %d "+words.Plural(len(r.Trouble), "backup has", "backups have")+
		" saved nothing usable.", "从 %s 起，有 %d 次备份没有存下可用的数据。", t.Clock(r.Trouble[0].Began()), len(r.Trouble)))
}
