// Lays out a check.Sheet. Every word of it comes from Go, in English, and is set as text.
"use strict";
{
  const tones = { PASS: "good", OPEN: "warn", FAIL: "bad", must: "bad", first: "bad", should: "warn", could: "soft", then: "soft", "✗": "bad", "!": "warn", "?": "soft" };
  const grades = { passes: ["good", "✓"], manually: ["warn", "!"], accepted: ["soft", "✗"], unknown: ["soft", "?"], fails: ["bad", "✗"] };

  // own marks an element as in the language of the page. keyed names it, so that it keeps the focus when the card is drawn again.
  const own = (element) => Object.assign(element, { lang: document.documentElement.lang });
  const keyed = (key, element) => (element.dataset.key = key, element);

  function code(text) {
    const copier = own(button("quiet", () => copy(text, copier), app.said("Copy")));
    return tag("div", "check-code", make("pre", { tabIndex: 0 }, text), copier);
  }

  function diff(text) {
    const kinds = { "+": "added", "-": "removed", "@": "soft" };
    const lines = text.split("\n").map((line, i) => tag("span", i < 2 ? "soft" : kinds[line[0]], line + "\n"));
    return tag("div", "check-code check-diff", make("pre", { tabIndex: 0 }, ...lines));
  }

  const details = {
    prose: (text) => tag("p", "", text),
    note: (text) => tag("p", "check-note", text),
    place: (text) => tag("p", "check-place", text),
    code,
    diff,
  };
  const below = (item) => (item.below ?? []).map(({ kind, text, tag: beside }) => {
    const made = details[kind](text), note = beside && tag("span", "check-tag", beside);
    if (note && kind === "code") made.lastChild.before(note);
    else if (note) made.prepend(note);
    return made;
  });

  function entry(item, on) {
    const mark = item.mark === "-" ? "•" : item.mark, advice = Object.hasOwn(tones, mark);
    const corrections = (item.runs ?? []).map((runs) => own(button("quiet", () => on.runs(runs), app.said("Check with {runs}", { runs }))));
    if (item.watch && on.watch) corrections.unshift(watcher(item.watch.drill, item.watch, on, app.said("Watch"), ""));
    if (item.guess) corrections.push(own(button("quiet", on.options, app.said("Correct this…"))));
    return tag("div", "check-item" + (advice ? " check-advice" : "") + (advice && mark.length === 1 ? " check-finding" : ""), mark && tag("b", "check-mark " + (advice ? tones[mark] : ""), mark),
      tag("div", "", item.tag && tag("span", "check-tag", item.tag), item.text && tag("p", "check-says", item.text), below(item), corrections.length > 0 && tag("p", "tools", corrections)));
  }

  function watcher(id, run, on, ...label) {
    const made = own(button("quiet", () => on.watch(id, run, made), ...label));
    made.ariaLabel = app.say("Watch {drill}", { drill: `${id} ${run.target}`.trim() });
    return keyed(`${id} ${run.target} ${label.length}`, made);
  }

  function row(item, on, watchable) {
    const { cells: [id, ...rest], drill } = item, [tone, symbol] = grades[drill?.grade] ?? [];
    const first = make("th", { scope: "row" }, tag("code", "", id), drill ? tag("span", "check-what", drill.what) : "");
    const cells = rest.map((cell, i) => i === 0 && drill ? tag("td", tone, make("b", { ariaHidden: "true" }, symbol), cell) : tag("td", "", cell));
    if (watchable) cells.push(tag("td", "", watcher(id, drill.runs[0], on, app.said("Watch"))));
    const more = below(item);
    if (watchable && on.detailed && drill.runs.length > 1) more.push(tag("p", "tools", drill.runs.map((run) => watcher(id, run, on, "▶ ", run.target, ": ", run.verdict))));
    const under = (className, children) => tag("tr", className, make("td", { colSpan: cells.length + 1 }, ...children));
    return tag("tbody", "", tag("tr", "", first, cells), drill && under("check-what-below", [drill.what]), more.length > 0 && under("check-more", more));
  }

  function table([head, ...rows], on) {
    const watchable = !!on.watch && rows.some((item) => item.drill);
    const heads = head.cells.map((cell) => make("th", { scope: "col" }, cell));
    return tag("div", "check-table", tag("table", "", tag("thead", "", tag("tr", "", heads, watchable && tag("td", ""))), rows.map((item) => row(item, on, watchable))));
  }

  function section({ title, items }, on, level) {
    const parts = [];
    for (let at = 0; at < items.length;) {
      const from = at++;
      while (items[from].cells && items[at]?.cells) at++;
      parts.push(items[from].cells ? table(items.slice(from, at), on) : entry(items[from], on));
    }
    const made = tag("section", "", title && tag(level, "", title), parts);
    made.dataset.title = title;
    return made;
  }

  // verdict returns the first sentence of a sheet, or nothing while it has none.
  checking.verdict = ({ mark, verdict }) => verdict ? make("p", { className: "check-verdict", lang: "en" }, mark ? tag("b", tones[mark], mark) : "", " ", verdict) : "";
  checking.tone = (sheet) => tones[sheet.mark] ?? "";

  // sections returns the rest. on has detailed, and the listeners watch(drill, run, button), runs(value) and options().
  checking.sections = (sheet, on, level = "h2") => (sheet.sections ?? []).map((s) => Object.assign(section(s, on, level), { lang: "en" }));
}
