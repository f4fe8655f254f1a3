// The Chinese for the frame of the page and for play*.js. What the simulator tells about a run stays in English.
app.phrases({
  // The frame.
  "Play": "模拟", "Edit": "编辑", "Scenarios": "场景库", "Check yours": "检查配置", "Course": "课程", "Manual": "手册", "Licences": "许可证",
  "Views": "视图", "More": "更多", "Editor": "编辑器", "Check your manifests": "检查你的清单", "Close": "关闭", "Copy": "复制", "Copied": "已复制",
  "Run": "运行", "Stop": "停止", "Seed": "种子", "Variant": "变体", "Undo": "撤销", "Redo": "重做",
  "Runs in your browser. Nothing is uploaded.": "在你的浏览器中运行，不上传任何内容。",
  "This scenario has not run yet.": "这个场景还没有运行。",
  "A seed is a whole number, such as 7.": "种子是一个整数，例如 7。",

  // The front page.
  "Would your StatefulSet survive?": "你的 StatefulSet 扛得住吗？",
  "Crash a database on a simulated Kubernetes, and watch what becomes of every write.": "在模拟的 K8s 上搞挂数据库，看清每次写入的去向。",
  "Break this one": "注入故障", "Kill a pod, cut a link, drain a node": "杀掉 Pod、切断链路、排空节点",
  "Bring yours": "测测你的配置", "Drop your manifests. Nothing is uploaded": "拖入 YAML 即可，不会上传",
  "Take the course": "学习课程", "Guess, watch, then fix it": "先预测，再观察，最后动手修复",
  "The same crash: how long writes fail": "同样的崩溃：写入中断多久", "Seed, hash and files": "种子、哈希和文件",
  "Default timeouts, seed 1. Raft is the real library, the others are models.": "默认超时，种子 1。Raft 是真实的库，其余是模型。",
  "{n} lost": "丢失 {n} 条", "Ways in": "从这里开始",
  "Source": "源代码", "Share": "分享",

  // Work, and what comes of it.
  "Running…": "正在运行…", "Running seed {seed}…": "正在运行种子 {seed}…", "Comparing…": "正在对比…", "Saving…": "正在保存…", "{line} at {at}…": "在 {at} 执行 {line}…",
  "Waiting for the simulator: {n}%": "正在等待模拟器：{n}%",
  "Stopped.": "已停止。", "Undone.": "已撤销。", "Redone.": "已重做。", "Before:": "之前：", "Now:": "现在：", "Seed {seed}:": "种子 {seed}：", "Seed {seed}": "种子 {seed}",
  "The run is longer.": "运行时间已延长。",
  "That changes nothing in the story.": "这没有改变事情的经过。",
  "This is a new branch. Undo returns to your later commands ({n}).": "这是一个新分支。撤销即可回到你在此之后的 {n} 条命令。",
  "Refused: {why}": "被拒绝：{why}",
  "The simulator has a bug.": "模拟器出现了缺陷。",
  "Your scenario is not at fault. The text below is for a bug report. It has your files in it, so look for secrets first.": "这不是你的场景的问题。下面的文本可用于报告缺陷。其中包含你的文件，发送前请先检查有无机密信息。",

  // Saving.
  "Take it with you": "带走这次运行", "Save as scenario": "保存为场景", "Report": "报告", "Trace": "事件轨迹", "Save as image": "保存为图片", "The image is saved": "图片已保存",
  "Saved as {name}.": "已保存为 {name}。",
  "Saved. This repeats the run: {command}": "已保存。用这条命令可以重现：{command}",
  "This command gives the same trace.": "这条命令会得到相同的事件轨迹。",
  "Press “Save as scenario” first. With that file, this command gives the same trace.": "请先点击“保存为场景”。配合该文件，这条命令会得到相同的事件轨迹。",

  // The report.
  "▶ Play": "▶ 播放", "❚❚ Pause": "❚❚ 暂停", "‹ Back": "‹ 后退", "Next ›": "前进 ›", "Speed": "速度", "normal": "正常", "Why?": "为什么？",
  "up": "正常", "degraded": "降级", "down": "中断", "What happened": "经过", "Over time": "时间线", "All": "全部", "What led to it": "前因", "About this scenario": "关于这个场景",
  "Show all {n} moments": "显示全部 {n} 个时刻", "Show fewer": "收起",
  "Next, at {at}: ": "接下来，{at}：", "The run ends at {at}.": "运行在 {at} 结束。", "The run ended at {at}.": "运行已在 {at} 结束。",
  "Space plays. ← → go from moment to moment. In the picture, the arrows choose and Enter acts.": "空格键播放，← → 在各时刻之间跳转。在图中用方向键选择，用回车键操作。",
  "Picture of the cluster": "集群示意图", "Playback": "回放", "Instant": "时刻",
  "Downtime": "中断时间", "Writes lost": "丢失的写入", "Intervention": "人工干预", "none": "无", "unknown": "未知", "not measured": "未测量", "not fixed yet": "尚未修复", "by hand": "需要人工",

  // The picture.
  "Click the primary, and choose “kill”": "点击主库，选择“杀死”", "Wait for the new primary. Then kill it.": "等新主库出现，然后杀死它。",
  "primary": "主库", "replica": "从库", "candidate": "候选者", "new primary": "新主库", "still labelled replica": "标签仍是从库", "ex-primary": "前主库", "takes no writes": "不接受写入", "not Ready": "未就绪",
  "process dead": "进程已退出", "process frozen": "进程已冻结", "Kubernetes has not noticed": "Kubernetes 尚未察觉", "its machine is starting": "所在机器启动中", "its machine is off": "所在机器已关机",
  ", ": "，", "no power": "断电", "cut off": "网络隔离", "cordoned": "停止调度", " is still attached here": " 仍挂在这里",
  "Other harm": "其他损害", "acknowledged write": "已确认的写入", "not acknowledged": "未确认", "only older writes": "只有更早的写入", "not here": "此处没有", "lost write": "已丢失的写入", "acknowledged by {pods}": "由 {pods} 确认", "starting": "启动中", "writes failed": "写入曾失败", "request fails": "请求失败", "1 acknowledged write lost": "丢失 1 次已确认的写入", "{count} acknowledged writes lost": "丢失 {count} 次已确认的写入",
  ": no pod": "：没有可用的 Pod", ": writes fail": "：写入失败", ": reads fail": "：读取失败", "vote?": "投我？", "yes": "同意", "no": "拒绝", "no answer": "没有回音",

  // The menu.
  "What to do": "可以做什么", "Act on": "操作对象", "Command": "命令", "or type a command: kubectl …": "或输入命令：kubectl …", "at {at}": "于 {at}",
  "Do something here…": "在此刻操作…", "Run longer": "延长运行",
  "Pods": "Pod", "Nodes": "节点", "Claims": "存储卷声明", "StatefulSets": "StatefulSet", "Links": "链路", "Faults": "故障", "Services": "Service", "Clients": "客户端", "Zones": "可用区", "Clusters": "集群",
  "deleted": "已删除", "claim": "存储卷声明", "node": "节点", "client": "客户端", "zone": "可用区", "cluster": "集群",
  "Looking for what can be done…": "正在查找可做的操作…", "More choices come with the simulator.": "模拟器下载完成后会有更多选项。",
  "Nothing can be done to it at this instant.": "此刻无法对它做任何操作。", "Enter runs the line.": "按回车键执行。", "can destroy data": "可能损毁数据",
  "kill its process": "杀死它的进程", "delete it": "删除", "force delete it": "强制删除", "evict it, if its budget allows": "驱逐（如果中断预算允许）",
  "cut it off from everything else": "切断它与外界的网络", "hang its process": "让进程挂起", "put it in a crash loop": "让它反复崩溃", "make it the primary": "让它成为主库",
  "run what its database advises": "执行数据库建议的命令", "make its readiness probe fail": "让就绪探针失败",
  "fill its disk": "写满磁盘", "slow its disk down": "让磁盘变慢", "make its disk read-only": "让磁盘只读", "make its disk lie about fsync": "让磁盘谎报 fsync",
  "cut its power": "切断电源", "reboot it": "重启", "make its links slow and lossy": "让网络变慢并丢包", "restart its kubelet": "重启 kubelet", "drain it": "排空",
  "cordon it": "停止调度", "uncordon it": "恢复调度", "remove its out-of-service taint": "移除 out-of-service 污点", "taint it out-of-service to release its pods": "加上 out-of-service 污点以释放 Pod",
  "delete the claim": "删除存储卷声明", "scale up by one": "增加一个副本", "scale down by one": "减少一个副本", "set another image": "更换镜像", "roll out to all pods": "更新所有 Pod",
  "update only the highest ordinal": "只更新序号最大的 Pod", "restart all its pods": "重启所有 Pod", "undo its rollout": "回滚", "kill its primary": "杀死它的主库", "cut its primary off": "隔离它的主库",
  "line up its election timers": "让选举计时器同时到期", "spread its election timers": "错开选举计时器", "make DNS answer NXDOMAIN for it": "让 DNS 对它返回 NXDOMAIN",
  "make DNS fail for it": "让它的 DNS 查询失败", "cut it off": "切断它的网络", "end this fault": "结束这个故障", "cut it": "切断", "make it slow": "让它变慢", "make it slow and lossy": "让它变慢并丢包",
  "power it on": "恢复供电", "finish its reboot now": "立即完成重启", "let its process continue": "让进程继续运行", "end its crash loop": "结束反复崩溃",
  "let it start at normal speed": "恢复正常的启动速度", "make its probe work again": "让探针恢复正常", "make its probe fast again": "让探针恢复速度", "restore the network": "恢复网络",
  "deliver the held messages": "送达被扣留的消息", "make the network healthy again": "让网络恢复正常", "make DNS work again": "让 DNS 恢复正常", "repair its disk": "修复磁盘",
  "let it run again": "让它重新运行", "let it work at normal speed": "恢复正常速度", "let its cache catch up": "让缓存追上最新状态",

  // Why it is stuck.
  "Why is this stuck?": "为什么卡住了？", "Is anything stuck?": "有什么卡住了吗？", "Looking for what is stuck…": "正在查找卡住的原因…", "Trying the cures…": "正在试验各种解法…", "The cures were tried.": "各种解法已试验完毕。",
  "tried": "已试验", "tried: it loses data": "已试验：会丢失数据", "trying…": "试验中…", "not tried": "未试验", "tried in vain": "试过，无效", "Apply": "应用", "Cause:": "起因：",
  "The page cannot apply a cure that needs a new manifest. Make the change under Edit.": "需要新清单的解法无法在页面上直接应用。请在“编辑”中修改。",
  "The rule, and how it came to this": "规则与来龙去脉",

  // The futures.
  "Before": "之前", "Now": "现在", "Failovers": "故障切换次数", "Recovery time": "恢复时间", "Slowest recovery": "最长恢复时间", "Expectations": "满足的预期", "never": "未恢复", "new": "新", "only before": "仅之前",
  "Your commands": "你的命令", "Run without {line}": "去掉 {line} 再运行", "Compare in full": "完整对比", "Leave the comparison": "退出对比",

  // Seeds.
  "Luck or rule?": "是运气还是规律？", "{n} seeds": "{n} 个种子", "Running {n} seeds…": "正在运行 {n} 个种子…",
  "This was one run. Other seeds give other timing.": "这只是一次运行。换一个种子，时序就会不同。",
  "A bar is a seed's longest outage. Click one to watch it.": "每根柱子是一个种子的最长中断，点击即可观看。",
  "A bar is a seed's recovery time. Click one to watch it.": "每根柱子是一个种子的恢复时间，点击即可观看。",
  "Your commands keep their instants and their words in every seed.": "在每个种子中，你的命令的时刻和内容都保持不变。",
  "Click a seed to watch it.": "点击一个种子即可观看。", "Downtime: {told}.": "中断时间：{told}。",
  "Rule, in all {n}:": "规律（{n} 次都如此）：", "Luck:": "运气：", "Nothing that is measured here.": "这里测量的指标中没有。",
  "No write is lost.": "没有写入丢失。", "Writes are lost.": "有写入丢失。", "Writes are lost in {k} of {n}.": "{n} 次中有 {k} 次丢失写入。",
  "A failover never ends.": "有故障切换始终没有完成。", "A failover never ends in {k} of {n}.": "{n} 次中有 {k} 次故障切换没有完成。",
  "It needs no help.": "无需人工干预。", "It does not recover by itself.": "无法自行恢复。", "It does not recover by itself in {k} of {n}.": "{n} 次中有 {k} 次无法自行恢复。",
  "An expectation or an invariant fails.": "有预期或不变量不成立。", "An expectation or an invariant fails in {k} of {n}.": "{n} 次中有 {k} 次预期或不变量不成立。",
  "Failovers: {n}.": "故障切换 {n} 次。", "Failovers: {least} to {most}.": "故障切换 {least} 到 {most} 次。",
  "The longest outage is {n}.": "最长中断 {n}。", "The longest outage is {least} to {most}.": "最长中断 {least} 到 {most}。",
  "Recovery takes {n}.": "恢复需要 {n}。", "Recovery takes {least} to {most}.": "恢复需要 {least} 到 {most}。",
});
