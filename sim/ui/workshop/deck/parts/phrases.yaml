# What the deck adds to the lessons of the default workshop.
topics:
  one-pod-blocks-the-rest:
    name: {en: "Ordering", zh: "启动顺序"}
    watch:
      en: "The places of search-1 and search-2. They are not Pending: they were never created, so kubectl get pods would not list them."
      zh: "search-1 和 search-2 的位置。它们不是 Pending，而是根本没创建，kubectl get pods 里也看不到。"
    takeaway:
      en: "Pods start in order, so one that is not Ready blocks the rest."
      zh: "Pod 按顺序启动，一个不就绪，后面的都得等。"
  names-survive:
    name: {en: "Identity", zh: "身份"}
    watch:
      en: "The name, PVC and IP address of db-1, before and after it is replaced. Then which pod is the primary when the StatefulSet shrinks."
      zh: "db-1 被替换前后的名字、PVC 和 IP 地址；再看缩容时哪个 Pod 是主库。"
    takeaway:
      en: "A pod keeps its name and PVC. Scaling down removes the highest ordinal, even if it is the primary."
      zh: "Pod 的名字和 PVC 不变。缩容总是删序号最大的，哪怕它是主库。"
  data-dies-with-the-container:
    name: {en: "Volumes", zh: "卷"}
    watch:
      en: "The squares in db-0 are the orders. There is no PVC below the pod. The count of lost writes grows although the pod is Ready."
      zh: "db-0 里的方块就是订单，Pod 下面没有 PVC。Pod 明明已就绪，丢失的写入却在增加。"
    takeaway:
      en: "Data outlives its pod only on a PVC that is mounted where the database writes."
      zh: "PVC 挂在数据库真正写入的目录上，数据才能比 Pod 活得久。"
  canary:
    name: {en: "Partitioned updates", zh: "分区更新"}
    watch:
      en: "The partition line, and the revision on each side: A has the limit 1Gi, and B has 500Mi. Count the members that get the new revision: are they a majority?"
      zh: "partition 分界线和两侧的版本：A 的上限是 1Gi，B 是 500Mi。数一数有几个成员换成了新版本：是不是已经过半？"
    takeaway:
      en: "A partition is an ordinal, not a number of pods. Try a change on a minority first."
      zh: "partition 是序号，不是 Pod 的数量。改动先在少数成员上试。"
  two-candidates:
    name: {en: "Elections", zh: "选举"}
    watch:
      en: "The term of each member, and each candidate's votes against the quorum of two. Only a new term gives the members a new vote."
      zh: "每个成员的任期，以及候选人的票数离法定的两票还差多少。进入新任期，成员才能重新投票。"
    takeaway:
      en: "A leader needs a majority. Long timeouts slow a failover, and short ones cause needless elections."
      zh: "主节点要过半数选票。超时太长，切换就慢；太短，会引发多余的选举。"

# Formats for fmt.Sprintf. Those that end in -note are for the speaker.
phrases:
  title: {en: "StatefulSets and failover", zh: "StatefulSet 与故障切换"}
  subtitle: {en: "A hands-on workshop in %d minutes", zh: "%d 分钟动手工作坊"}
  first-keys:
    en: "→ next slide · S speaker notes · F full screen · ? contents and keys"
    zh: "→ 下一页 · S 讲师备注 · F 全屏 · ? 目录与按键"
  title-note:
    en: |-
      Keep this window on your own screen, and put the other one on the projector. Extend the display instead of mirroring it.
      Ask who runs a database on Kubernetes, and who has been paged for one. Pair them with those who have not.
    zh: |-
      把这个窗口留在自己的屏幕上，另一个窗口放到投影上。显示器请选“扩展”，不要选“镜像”。
      问问谁在 Kubernetes 上跑过数据库，谁为它处理过故障。让有经验的和没经验的结对。
  welcome: {en: "Welcome and setup", zh: "开场与准备"}
  introduction: {en: "Introduction to StatefulSets", zh: "StatefulSet 入门"}
  on-call: {en: "On-call exercise", zh: "值班演练"}
  closing: {en: "Summary", zh: "总结"}
  break: {en: "Break", zh: "休息"}
  lunch: {en: "Lunch", zh: "午餐"}
  end: {en: "End", zh: "结束"}
  pair: {en: "%s: %s", zh: "%s：%s"}
  demonstrated: {en: "%s (demo)", zh: "%s（演示）"}
  minutes: {en: "%d min", zh: "%d 分钟"}
  resume: {en: "We continue at %s.", zh: "%s 继续。"}
  break-note:
    en: "Press T to start the countdown. Help those who did not finish the last task."
    zh: "按 T 开始倒计时。帮一帮还没做完上一题的学员。"
  plan: {en: "The plan", zh: "时间安排"}
  plan-note:
    en: |-
      In each lesson the learners predict what happens, watch the run, and get a task. Wrong predictions are welcome.
      If you fall behind, skip a discussion or set a task as homework. Keep the time for the on-call exercise.
    zh: |-
      每一课都是先预测，再看经过，最后做练习。猜错了也没关系。
      如果时间不够，可以跳过讨论，或把练习留作课后作业。值班演练的时间要留足。
  setup: {en: "Check your computer", zh: "检查你的电脑"}
  setup-text:
    en: |-
      Work in pairs. You need a terminal, a text editor and sim.
      sim simulates the cluster, so you cannot break anything real.
    zh: |-
      两人一组。你需要终端、文本编辑器和 sim。
      集群是 sim 模拟出来的，不会弄坏任何真实的东西。
  setup-note:
    en: |-
      Wait until every pair sees a version. Everybody should have the same version as you.
      sim is a single file and needs no network, so you can pass it round on a USB stick. If you teach lessons of your own, hand out their files now.
      To follow the class with sim learn --class, ask for the command at the bottom of each task's slide. Only that one records progress.
    zh: |-
      等每一组都看到版本号，大家的版本应当和你的一致。
      sim 只有一个文件，不需要联网，可以用 U 盘分发。如果要讲自己写的课，现在把课程文件发下去。
      如果想用 sim learn --class 查看全班进度，请学员用每页练习最下面的那条命令，只有它会记录进度。
  vote-note:
    en: "Read the story aloud. Everybody decides alone, and then shows the number of their answer with their fingers. Ask two people for their reasons, but do not reveal the answer."
    zh: "把故事念一遍。每个人先独立判断，再用手指比出答案的序号。请两位学员说说理由，先不要公布答案。"
  guess-note:
    en: "Read the story aloud. Everybody writes down a number. Ask for the reasons behind the lowest and the highest, but do not reveal the answer."
    zh: "把故事念一遍，每个人写下一个数字。请猜得最小和最大的学员说说理由，先不要公布答案。"
  answer: {en: "The right answer", zh: "正确答案"}
  watch-note:
    en: "Let the picture play, read the caption, and ask what will happen next."
    zh: "等画面播完，念出说明，再问大家接下来会怎样。"
  last-note:
    en: "This is the last picture. Ask who wants to change their answer."
    zh: "这是最后一幅画面。问问有没有人想改答案。"
  point: {en: "What to point at", zh: "指给大家看"}
  leads: {en: "Where this leads", zh: "要引出的结论"}
  rule-note:
    en: "Let somebody who was right explain the answer. Then read the rule."
    zh: "请猜对的学员解释一下，再把规律念出来。"
  reply: {en: "To those who said \"%s\"", zh: "对选了“%s”的学员"}
  task: {en: "Your task", zh: "动手练习"}
  homework: {en: "A task for later", zh: "课后练习"}
  goal: {en: "Goal: %s", zh: "目标：%s"}
  edit:
    en: "Open %s in your editor, and change: %s"
    zh: "用编辑器打开 %s，修改：%s"
  guided: {en: "Or take the lesson with hints: %s", zh: "也可以打开带提示的课程：%s"}
  task-note:
    en: "Press T to start the countdown, and give the hints one at a time. A pair is done when the check says \"solved\". Repeating the first command overwrites their file."
    zh: "按 T 开始倒计时，提示要一条一条给。检查结果显示“解决了”就算完成。再次运行第一条命令会覆盖已改的文件。"
  homework-note:
    en: "The plan has no time for this task. Ask for ideas, and let the learners note the command."
    zh: "时间安排里没有这道练习。问问大家的思路，让学员记下命令。"
  hint: {en: "Hint %d", zh: "提示 %d"}
  mistake: {en: "Common mistake: %s", zh: "常见错误：%s"}
  solution: {en: "A solution", zh: "参考答案"}
  only-changes:
    en: "Only the changed part is shown. The rest of the file stays as it is."
    zh: "这里只列出改动的部分，文件的其余内容保持不变。"
  solution-note:
    en: "Ask a pair what they tried first, and why it did or did not work."
    zh: "请一组学员说说最先试了什么，为什么行或者不行。"
  solved: {en: "The same run with the fix.", zh: "修复之后再运行一次。"}
  lost: {en: "Acknowledged writes lost: %d → %d.", zh: "丢失的已确认写入：%d → %d。"}
  outage: {en: "Longest outage: %s → %s.", zh: "最长中断：%s → %s。"}
  none: {en: "none", zh: "无"}
  solved-note:
    en: "The faults are the same as before. Ask what is different now, and what the fix costs."
    zh: "故障和之前完全一样。问问大家这次有什么不同，修复的代价是什么。"
  debrief: {en: "In production", zh: "生产环境中"}
  debrief-note:
    en: "Pick one question, and take two answers. Skip this slide if you are behind."
    zh: "挑一个问题，请两位学员回答。时间不够可以跳过这一页。"
  sources: {en: "Sources", zh: "出处"}
  remember: {en: "What to remember", zh: "要点回顾"}
  remember-note:
    en: "Ask everybody to name one thing that they will check in their own cluster this week."
    zh: "请每个人说出一件本周要在自己集群里检查的事。"
  next: {en: "Keep practising", zh: "继续练习"}
  next-code:
    en: |-
      # The whole course
      %s

      # Another incident: choose any number
      %s

      # Your own workload: explore it, and test it against failures
      sim tui my-manifests.yaml
      sim check my-manifests.yaml
    zh: |-
      # 完整课程
      %s

      # 再来一次故障：编号任选
      %s

      # 你自己的应用：自由探索，再做故障检查
      sim tui my-manifests.yaml
      sim check my-manifests.yaml
  next-note:
    en: "Leave this slide up for questions. To hand out the slides without the notes, print the audience's window to a PDF file."
    zh: "答疑时停在这一页。想分发不带备注的幻灯片，就在观众窗口里打印成 PDF。"
  planned: {en: "Planned for %s", zh: "计划时间 %s"}
  behind: {en: "{n} min behind the plan", zh: "比计划慢 {n} 分钟"}
  ahead: {en: "{n} min ahead of the plan", zh: "比计划快 {n} 分钟"}
  on-time: {en: "on time", zh: "进度正常"}
  up-next: {en: "Next:", zh: "下一页："}
  blanked:
    en: "The audience's screen is blank. Press B to show it."
    zh: "观众屏幕已黑屏，按 B 恢复。"
  desk-keys:
    en: "← → slides · P pause · R replay · T countdown · B blank · C set the clock to the plan"
    zh: "← → 翻页 · P 暂停 · R 重播 · T 倒计时 · B 黑屏 · C 把计时对齐到计划"
  back: {en: "Previous slide", zh: "上一页"}
  forward: {en: "Next slide", zh: "下一页"}
  notes: {en: "Speaker notes", zh: "讲师备注"}
  contents: {en: "Contents and keys", zh: "目录与按键"}
  keys:
    en: |-
      → or Space: next slide
      ←: previous slide
      Home, End: first and last slide
      P: pause or play the picture
      R: replay the picture
      T: start or reset a task's countdown
      S: speaker notes, in a second window
      F: full screen
      B: blank the screen
      D: dark or light
      Esc: close this list
    zh: |-
      → 或空格：下一页
      ←：上一页
      Home、End：第一页、最后一页
      P：暂停或播放画面
      R：重播画面
      T：开始或重置练习倒计时
      S：在新窗口打开讲师备注
      F：全屏
      B：黑屏
      D：深色或浅色
      Esc：关闭本列表
  blocked:
    en: "The browser blocked the window with the notes. Allow pop-ups for this file, press Esc, and then S again."
    zh: "浏览器拦截了备注窗口。请允许这个文件弹出窗口，按 Esc，再按一次 S。"
  noscript:
    en: "The pictures, the keys and the speaker notes need JavaScript."
    zh: "画面、按键和讲师备注需要 JavaScript。"
  paged: {en: You are on call, zh: 轮到你值班了}
  shift:
    en: |-
      Find the cause and repair it, without losing data.
      Press : to type a kubectl command. The keys 1 to 7 show tables.
      The exercise ends after one healthy minute.
      Press ? for help, or q to give up and see what happened.
    zh: |-
      找出原因并修复，不要丢数据。
      按 : 输入 kubectl 命令，按 1 到 7 查看各类资源。
      系统持续正常一分钟，演练就结束。
      按 ? 查看帮助；按 q 放弃并查看真相。
  paged-note:
    en: |-
      The same number gives everybody the same incident. Press T to start the countdown.
      At half time, suggest the first command below to those who are stuck. Pairs that finish early can try the next number.
      The next slide gives the cause away.
    zh: |-
      编号相同，大家遇到的故障就相同。按 T 开始倒计时。
      时间过半时，把下面的第一条命令提示给卡住的学员。提前完成的小组可以试试下一个编号。
      下一页就会揭晓原因。
  evidence: {en: Where the cause shows, zh: 线索在哪里}
  client-error: {en: The client's error, zh: 客户端的报错}
  best-fix: {en: The best known fix, zh: 已知的最佳修复}
  cause-note:
    en: Ask which output gave the cause away, and what people suspected first. Did anybody choose another fix?
    zh: 问问大家是哪条输出暴露了原因，最先怀疑的又是什么。有没有人用了别的修复办法？
  before-page: {en: This is what happened before you were paged., zh: 这是你收到告警之前发生的事。}
  best-score:
    en: "The best known fix, begun %s after the page. Downtime: %s. Acknowledged writes lost: %d."
    zh: 已知的最佳修复，从告警后 %s开始。中断时间：%s。丢失的已确认写入：%d。
  score-note:
    en: Ask the pairs for their downtime and lost writes. Then ask what would have prevented the incident.
    zh: 请各组报出自己的中断时间和丢失的写入数，再问问怎样才能避免这次故障。
