// The view "library": all scenarios by topic, with a search. It needs no simulator.
"use strict";
{
  const { files } = app, pane = byId("view-library");
  const field = make("input", { id: "library-search", type: "search", autocomplete: "off", spellcheck: false, maxLength: 200 });
  const counted = make("p", { id: "library-count", ariaLive: "polite", className: "note" }), found = make("div", { id: "library-found" });
  let cameFrom = "play";
  pane.append(tag("h1", "unseen", app.said("Scenarios")), make("label", {}, tag("h2", "", app.said("Find a scenario")), field), counted, found);

  // The scenarios are written in English. These words let a search in Chinese find them.
  const english = Object.entries({
    故障转移: "failover", 故障切换: "failover", 主库: "primary", 主节点: "primary", 脑裂: "split brain", 备份: "backup", 恢复: "restor", 快照: "snapshot",
    副本: "replica", 复制: "replica", 节点: "node", 网络: "network", 分区: "partition", 存储: "storage", 磁盘: "disk", 卷: "volume", 告警: "alert", 升级: "upgrad",
    更新: "update", 回滚: "rollback", 探针: "probe", 选举: "elect", 扩容: "scal", 缩容: "scal", 集群: "cluster", 崩溃: "crash", 丢失: "los", 可用区: "zone",
    驱逐: "evict", 排空: "drain", 顺序: "order", 入门: "first steps", 预算: "budget", 身份: "identity", 分片: "shard", 内存: "memory",
  });
  const wordsOf = (text) => english.reduce((t, [zh, en]) => t.replaceAll(zh, ` ${en} `), text).toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

  // As in sim list, a scenario must have every term at the beginning of a word.
  const matches = (scenario, terms) => terms.every((term) => (" " + scenario.words).includes(" " + term));

  function open(name) {
    if (!files.mayReplace()) return;
    app.open({ main: name + ".yaml", seed: "1" });
    app.view(cameFrom);
    scrollTo(0, 0);
  }

  function row({ name, title, why, software = [] }) {
    const link = make("a", { href: "#scenario=" + name }, tag("b", "", title), tag("span", "tags", tag("code", "", name), software.map((one) => tag("small", "", one))), tag("span", "why", why));
    link.lang = "en";
    link.onclick = (e) => {
      if (e.ctrlKey || e.metaKey || e.shiftKey) return; // for a new tab
      e.preventDefault();
      open(name);
    };
    return link;
  }

  const group = (title, rows) => rows.length > 0 && tag("section", "", tag("h3", "", app.say(title)), tag("ul", "", rows.map((one) => tag("li", "", one))));
  const entries = () => [...found.querySelectorAll("li > *")];

  function draw() {
    field.placeholder = app.say("For example: kafka, backup, drain");
    if (!window.library || pane.hidden) return;
    const terms = wordsOf(field.value), some = library.scenarios.filter((s) => matches(s, terms));
    const kept = files.keptNames().filter((name) => matches({ words: wordsOf(name).join(" ") }, terms));
    // Scenarios that have the terms in their names, titles or software come first.
    const best = terms.length ? some.filter((s) => matches({ words: wordsOf([s.name, s.title, s.software].join(" ")).join(" ") }, terms)) : library.picks.map((name) => some.find((s) => s.name === name));
    const rest = terms.length ? some.filter((s) => !best.includes(s)) : some;
    found.replaceChildren(tag("div", "",
      group("Kept in this browser", kept.map((name) => button("", () => files.openKept(name), tag("b", "", name)))),
      group(terms.length ? "Best matches" : "Start with these", best.map(row)),
      library.topics.map((topic) => group(topic, rest.filter((s) => s.topic === topic).map(row)))));
    entries().forEach((entry, i) => { entry.tabIndex = i ? -1 : 0; }); // the list is one stop for Tab; arrows move inside it
    counted.textContent = app.say(some.length ? "{n} of {all} scenarios. Use ↓ and Enter to open one." : "No scenario has all these words. Try fewer or shorter ones.",
      { n: some.length, all: library.scenarios.length });
  }

  // nearest returns the entry in the closest row below (way 1) or above (way -1).
  function nearest(from, way) {
    const here = from.getBoundingClientRect(), away = (entry) => {
      const { top, left } = entry.getBoundingClientRect(), rows = (top - here.top) * way;
      return rows > 1 ? rows * 100 + Math.abs(left - here.left) : Infinity;
    };
    return entries().filter((entry) => away(entry) < Infinity).sort((a, b) => away(a) - away(b))[0];
  }

  field.oninput = draw;
  pane.onkeydown = (e) => {
    const all = entries(), at = all.indexOf(e.target);
    if (e.isComposing || e.ctrlKey || e.metaKey || e.altKey) return;
    if (e.key === "ArrowDown") nearest(e.target, 1)?.focus();
    else if (e.key === "ArrowUp") (nearest(e.target, -1) ?? field).focus();
    else if (at >= 0 && /^Arrow/.test(e.key)) all[at + (e.key === "ArrowRight" ? 1 : -1)]?.focus();
    else if (e.key === "Enter" && e.target === field) all[0]?.click();
    else return void (/^(\S|Backspace|Escape)$/u.test(e.key) && field.focus()); // typing goes on in the search
    e.preventDefault();
  };

  app.on("language", draw);
  app.on("view", async ({ view }) => {
    if (view === "play" || view === "edit") cameFrom = view;
    if (view !== "library") return;
    if (matchMedia("(pointer: fine)").matches) field.select(); // on a phone the keyboard would cover the list
    if (!window.library) counted.textContent = app.say("Loading…");
    await files.library().then(draw, (error) => { counted.textContent = error.message; });
  });
}
