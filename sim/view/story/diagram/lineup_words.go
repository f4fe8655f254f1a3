package diagram

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// Labels are the fixed words of the pictures.
var Labels = map[string]lang.Text{
	"pvc":       {"en": "PVC"},
	"ip":        {"en": "IP"},
	"node":      {"en": "node", "zh": "节点"},
	"kept":      {"en": "same", "zh": "不变"},
	"changed":   {"en": "new", "zh": "新"},
	"was":       {"en": "was", "zh": "原为"},
	"next":      {"en": "next", "zh": "下一个"},
	"target":    {"en": "target", "zh": "目标"},
	"partition": {"en": "partition"},
	"below":     {"en": "no updates", "zh": "不参与更新"},
	"above":     {"en": "updates apply", "zh": "参与更新"},
	"noSet":     {"en": "There is no StatefulSet at this instant.", "zh": "此刻没有 StatefulSet。"},
	"backups":   {"en": "backups", "zh": "备份"},
	"writes":    {"en": "writes", "zh": "写入"},
	"safe":      {"en": "backed up", "zh": "已备份"},
	"exposed":   {"en": "not backed up", "zh": "未备份"},
}

// Heading sums up the StatefulSet for a subject.
func (l *Lineup) Heading(subject story.Subject) lang.Text {
	heading := text("%s, %d of %d desired pods Ready", "%s，期望的 Pod 中 %d/%d 就绪", l.Policy, l.Ready, l.Replicas)
	if subject == story.Update {
		heading = text("%s, %d of %d up to date", "%s，%d/%d 已是目标版本", l.Strategy, l.Updated, l.Replicas)
	}
	if l.Omitted > 0 {
		return text("%s (%d more not shown)", "%s（另有 %d 个未显示）", heading, l.Omitted)
	}
	return heading
}

// Status returns the state of a slot's pod.
func (s *Slot) Status() lang.Text {
	switch pod := s.Pod; {
	case pod == nil:
		return text("no pod", "无 Pod")
	case pod.Deleting:
		return lang.Text{"en": "Terminating"}
	case pod.Status != "Running":
		return lang.Text{"en": pod.Status}
	case !pod.Ready:
		return text("not Ready", "未就绪")
	case s.Primary:
		return text("Ready, primary", "就绪，主库")
	}
	return text("Ready", "就绪")
}

// Note says what a slot waits for, or why nothing happens to it. It may be nil.
func (s *Slot) Note() lang.Text {
	switch turn := s.Turn; {
	case turn != nil && turn.After == Wait{turn.Pod, Gone}:
		return text("is created again once it is gone", "消失后会重新创建")
	case turn != nil && turn.After == Wait{turn.Pod, Available}:
		return text("waits for minReadySeconds", "等待 minReadySeconds")
	case turn != nil && turn.After.Pod == turn.Pod:
		return text("must be Ready first", "自己必须先就绪")
	case turn != nil && turn.After.Pod != "":
		return text("waits for %s", "等待 %s", turn.After.Pod)
	case turn == nil && s.Held:
		return text("held by the partition", "被 partition 挡住")
	case s.Pod == nil && !s.Wanted:
		return text("only its PVC is left", "只剩下 PVC")
	}
	return nil
}

// Caption says in a sentence or two what the picture of a subject shows.
func (l *Lineup) Caption(subject story.Subject) lang.Text {
	switch next := l.Next(subject); {
	case l.deleting:
		return text("The StatefulSet is being deleted.", "StatefulSet 正在被删除。")
	case l.Refusal != nil:
		return text("The controller cannot go on: %v.", "控制器无法继续：%v。", l.Refusal)
	case next != nil:
		return next.sentence()
	case subject == story.Update:
		return sentences(l.updateAtRest(), l.unreadyPod())
	case l.unready != "":
		return l.unreadyPod()
	case l.Replicas == 0:
		return text("The StatefulSet is scaled to 0.", "StatefulSet 已缩容到 0。")
	case l.Ready < l.Replicas:
		return text("Some pods are missing.", "缺少部分 Pod。")
	}
	return sentences(text("Kubernetes reports all pods as Ready.", "Kubernetes 显示所有 Pod 都已就绪。"), l.replacement())
}

func (t *Turn) sentence() lang.Text {
	verb := [...]lang.Text{
		Create: text("creates", "创建"), Replace: text("replaces", "替换"), Remove: text("deletes", "删除"),
	}[t.Action]
	var when lang.Text
	switch wait := t.After; {
	case wait.Pod == "":
		return text("The controller %s %s next. It waits for no other pod.",
			"控制器接下来%s %s，不需要等待其他 Pod。", verb, t.Pod)
	case wait == Wait{t.Pod, Gone}:
		when = text("the old pod of that name is gone", "同名的旧 Pod 消失")
	case wait == Wait{t.Pod, Ready}:
		return text("The controller %s %s only after that pod is Ready. If it never gets Ready, delete it yourself.",
			"控制器要等 %[2]s 自己就绪后才%[1]s它。如果它一直无法就绪，请手动删除。", verb, t.Pod)
	case wait.Until == Gone:
		when = text("%s is gone", " %s 消失", wait.Pod)
	case wait.Until == Available:
		when = text("%s has been Ready for minReadySeconds", " %s 就绪满 minReadySeconds", wait.Pod)
	case wait.Until == Replaced:
		when = text("the new %s is Ready", "新的 %s 就绪", wait.Pod)
	default:
		when = text("%s is Ready", " %s 就绪", wait.Pod)
	}
	return text("The controller %s %s next, when %s.", "控制器接下来%s %s，但要先等%s。", verb, t.Pod, when)
}

// updateAtRest says why the controller replaces no more pods.
func (l *Lineup) updateAtRest() lang.Text {
	switch {
	case l.unseen && (l.outdated == 0 || l.Update == ""):
		return text("The controller has yet to see the latest change.", "控制器还没有看到最新的修改。")
	case l.outdated > 0 && l.Strategy == string(appsv1.OnDeleteStatefulSetStrategyType):
		return text("With OnDelete, a pod is updated only when you or an operator delete it.",
			"使用 OnDelete 时，只有你或 Operator 删除 Pod，它才会更新。")
	case l.held > 0 && l.unready != "": // going on would be bad advice
		return text("The update stops at partition %d.", "更新停在 partition %d。", l.Partition)
	case l.held > 0:
		return text("The update stops at partition %d. Lower the partition to update more pods.",
			"更新停在 partition %d。调低 partition 才会更新更多 Pod。", l.Partition)
	case l.Updated < l.Replicas:
		return text("Some pods do not have the target revision yet.", "部分 Pod 还不是目标版本。")
	case l.Partition > 0:
		return text("All pods have the same revision. The next update will stop at partition %d.",
			"所有 Pod 的版本相同。下一次更新会停在 partition %d。", l.Partition)
	}
	return text("All pods have the same revision.", "所有 Pod 的版本相同。")
}

// unreadyPod names the lowest pod that is starting or stopping. It is nil if there is none.
func (l *Lineup) unreadyPod() lang.Text {
	if l.unready == "" {
		return nil
	}
	if slot := l.slotOf(l.unready); slot != nil && slot.Pod.Deleting {
		return text("%s is terminating.", "%s 正在终止。", l.unready)
	}
	return text("%s is not Ready.", "%s 未就绪。", l.unready)
}

// replacement says what the last replaced pod has kept. It is nil if there is none.
func (l *Lineup) replacement() lang.Text {
	slot := l.slotOf(l.lastRemoved)
	if slot == nil || slot.Pod == nil {
		return nil
	}
	kept := text("its name", "名称")
	switch slot.PVC.Change {
	case Kept:
		kept = text("its name and its PVC", "名称和 PVC")
	case Changed:
		kept = text("its name, but not its PVC", "名称，但 PVC 是新的")
	}
	var changed lang.Text
	switch {
	case slot.IP.Change == Changed && slot.Node.Change == Changed:
		changed = text("Its IP and its node changed.", "它的 IP 和节点变了。")
	case slot.IP.Change == Changed:
		changed = text("Its IP changed.", "它的 IP 变了。")
	}
	return sentences(text("%s was replaced and kept %s.", "%s 被替换后保留了%s。", l.lastRemoved, kept), changed)
}

func (l *Lineup) slotOf(pod string) *Slot {
	if i := slices.IndexFunc(l.Slots, func(s Slot) bool { return s.Name.Value == pod }); i >= 0 {
		return &l.Slots[i]
	}
	return nil
}

// Describe returns what tells a revision apart from the others: its image, or else its hash.
func (l *Lineup) Describe(r *Revision) string {
	if slices.ContainsFunc(l.Revisions, func(other *Revision) bool { return other != r && other.Image == r.Image }) {
		return r.Hash
	}
	return cmp.Or(r.Image, r.Hash)
}
