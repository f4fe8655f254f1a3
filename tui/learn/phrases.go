package learn

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/workshop"
)

// phrase is a text of this program. Lessons bring their own.
type phrase int

const (
	theCourse phrase = iota
	minutes
	solvedOf
	allSolved
	loading
	running
	answerIs
	number
	noNumber
	pauseOf
	moving
	legend
	youSaid
	youWereRight
	nearEnough
	whatHappened
	nothingRight
	cost
	lostWrites
	longestOutage
	theRule
	yourTask
	yourFile
	mayChange
	checking
	unchanged
	notYet
	notYetFound
	notYetManifests
	lineColumn
	cure
	solved
	hint
	noMoreHints
	sure
	solution
	cannotWrite
	cannotKeep
	cannotOpen
	itHappened
	documented
	nextLesson
	noNext
	moreLines
	noEditor
	beginAgain

	keyOpen
	keyGoOn
	keyBack
	keyAnswer
	keyNumber
	keyStop
	keyPlay
	keyEdit
	keyCheck
	keyCancel
	keyHint
	keySolution
	keyYes
	keyNo
	keyWatch
	keyScroll
	keyLanguage
	keyCourse
	keyQuit

	plainCourse
	plainLesson
	plainQuestion
	plainTask
	phrases = iota // how many there are
)

// inLanguages has each phrase in the languages of lessons, in their order.
var inLanguages = [phrases][2]string{
	theCourse: {"Stateful applications on Kubernetes", "Kubernetes 上的有状态应用"},
	minutes:   {"%d min", "%d 分钟"},
	solvedOf:  {"%d of %d lessons solved", "已完成 %d / %d 课"},
	allSolved: {"All lessons are solved.", "所有课程都已完成。"},
	loading:   {"Opening the lesson…", "正在打开课程……"},
	running:   {"The simulation runs…", "正在运行模拟……"},
	answerIs:  {"Choose an answer.", "选一个答案。"},
	number:    {"Your prediction:", "你的预测："},
	noNumber:  {"Type a number.", "请输入一个数字。"},
	pauseOf:   {"pause %d of %d", "第 %d 处停顿，共 %d 处"},
	moving:    {"time runs…", "时间在走……"},
	legend: {
		"● Ready  ◔ starts  ◐ not Ready  ✗ broken  ★ primary  ▣ volume, attached  ▢ not attached  x failed  ? no answer",
		"● 就绪  ◔ 启动中  ◐ 未就绪  ✗ 故障  ★ 主库  ▣ 卷已挂载  ▢ 卷未挂载  x 失败  ? 没有回应",
	},
	youSaid:         {"You said: %s", "你的预测：%s"},
	youWereRight:    {"You were right: %s", "你猜对了：%s"},
	nearEnough:      {"You said %s, and it was %s: near enough", "你猜的是 %s，实际是 %s，已经很接近了"},
	whatHappened:    {"What happened: %s", "实际情况：%s"},
	nothingRight:    {"none of the answers", "没有一个答案符合"},
	cost:            {"What it cost", "代价"},
	lostWrites:      {"Writes that were confirmed and then lost: %d", "已确认却丢失的写入：%d"},
	longestOutage:   {"The longest outage for a client: %s", "客户端最长中断时间：%s"},
	theRule:         {"The rule", "规律"},
	yourTask:        {"Your task", "你的任务"},
	yourFile:        {"Your file: %s", "你的文件：%s"},
	mayChange:       {"You may change: %s. The file is checked whenever you save it.", "可以修改：%s。每次保存后都会自动检查。"},
	checking:        {"Checking: run %d of %d", "检查中：第 %d 次运行，共 %d 次"},
	unchanged:       {"The file is still as you got it. Change it first.", "文件还是原样，先动手改一改。"},
	notYet:          {"Not solved yet. In run %d of the check:", "还没解决，第 %d 次运行没有通过："},
	notYetFound:     {"Not solved yet. A random fault broke it in run %d of the check:", "还没解决，第 %d 次运行中，一个随机故障击垮了它："},
	notYetManifests: {"Not solved yet. The manifests have a mistake:", "还没解决。清单还有问题："},
	lineColumn:      {"Line %d, column %d: %s", "第 %d 行第 %d 列：%s"},
	cure:            {"Cure: %s", "改法：%s"},
	solved:          {"Solved. Everything held in %d runs.", "解决了！%d 次运行全部通过。"},
	hint:            {"Hint %d of %d", "提示 %d / %d"},
	noMoreHints:     {"There are no more hints.", "没有更多提示了。"},
	sure:            {"Do you want to see the solution? You learn more if you try first.", "真的要看答案吗？自己先试一试，收获更大。"},
	solution:        {"A solution", "参考答案"},
	cannotWrite:     {"Your file cannot be written: %s", "无法写入你的文件：%s"},
	cannotKeep:      {"Your progress is not kept: %s", "学习进度没有保存：%s"},
	cannotOpen:      {"This does not work: %s", "出错了：%s"},
	itHappened:      {"Where it happened", "真实案例"},
	documented:      {"Where the rule is documented", "相关文档"},
	nextLesson:      {"Next: %s", "下一课：%s"},
	noNext:          {"Go on to choose another lesson.", "继续，去选别的课。"},
	moreLines:       {"↓ %d more lines", "↓ 还有 %d 行"},
	noEditor:        {"There is no editor. Set EDITOR, or open the file yourself.", "找不到编辑器。请设置 EDITOR，或者自己打开文件。"},
	beginAgain:      {"To begin again, delete the file and press e.", "想重新开始，就删掉这个文件，再按 e。"},

	keyOpen:     {"enter open", "enter 打开"},
	keyGoOn:     {"enter go on", "enter 继续"},
	keyBack:     {"← back", "← 返回"},
	keyAnswer:   {"↑↓ enter answer", "↑↓ enter 作答"},
	keyNumber:   {"0–9 enter answer", "0–9 enter 作答"},
	keyStop:     {"space stop", "space 暂停"},
	keyPlay:     {"space play", "space 播放"},
	keyEdit:     {"e edit", "e 编辑"},
	keyCheck:    {"c check", "c 检查"},
	keyCancel:   {"esc cancel", "esc 取消"},
	keyHint:     {"h hint", "h 提示"},
	keySolution: {"s solution", "s 答案"},
	keyYes:      {"y show it", "y 看答案"},
	keyNo:       {"n try first", "n 再试试"},
	keyWatch:    {"w watch your run", "w 观看你的运行"},
	keyScroll:   {"↑↓ scroll", "↑↓ 滚动"},
	keyLanguage: {"l 中文", "l English"},
	keyCourse:   {"esc course", "esc 课程"},
	keyQuit:     {"q quit", "q 退出"},

	plainCourse: {
		"Open a lesson in a terminal: sim learn LESSON\nRead the lessons in a browser:  sim learn --site DIRECTORY",
		"在终端中学习：  sim learn 课程名\n在浏览器中学习：sim learn --site 目录",
	},
	plainLesson: {
		"Predict it, then watch it:\n  sim learn %s                   in a terminal\n  sim learn %s --site DIRECTORY  in a browser",
		"先预测，再看它发生：\n  sim learn %s              在终端中\n  sim learn %s --site 目录  在浏览器中",
	},
	plainQuestion: {"Question", "问题"},
	plainTask: {
		"This text is the file of the task. Save it, change it, and check it:\n  sim learn %s --check FILE",
		"这段文本就是任务文件。保存、修改，然后检查：\n  sim learn %s --check 文件",
	},
}

// say returns a phrase in the language of the learner.
func (m *model) say(p phrase, args ...any) string { return in(m.language, p, args...) }

// in returns a phrase in a language.
func in(language string, p phrase, args ...any) string {
	text := inLanguages[p][max(slices.Index(lang.Languages, language), 0)]
	if len(args) == 0 {
		return text
	}
	return fmt.Sprintf(text, args...)
}

// length returns a duration in the language of the learner.
func (m *model) length(d time.Duration) string {
	return workshop.Length(d.Round(time.Second)).In(m.language)
}
