// Beside the picture: the two futures side by side, and the commands that made the difference.
"use strict";
{
  const panel = make("section", { id: "futures", hidden: true }), side = make("div", { id: "side" });
  byId("moments").before(side);
  side.append(panel, byId("moments"));

  // play.lasting returns a length of time as the headlines say it.
  play.lasting = (long) => {
    const seconds = Math.round(long / second);
    return long < 9.95 * second ? (long / second).toFixed(1) + " s" : seconds < 120 ? seconds + " s" : `${Math.floor(seconds / 60)} min` + (seconds % 60 ? ` ${seconds % 60} s` : "");
  };

  const recovery = (s) => s.stuck ? { value: "never", tone: "bad" } : { value: s.recovery ? play.lasting(s.recovery) : "–" };
  const figure = (label) => (s) => s.figures.find((f) => f.label === label) ?? { value: "–" };

  // rowsOf returns the figures that say something about two summaries. Times and lost writes always do, where they exist.
  function rowsOf(both) {
    const labels = [...new Set(both.flatMap((s) => s.figures.map((f) => f.label)))], failover = both.some((s) => s.recovery || s.stuck);
    return [
      ...failover ? [["Failovers", (s) => ({ value: String(s.failovers) })], [both.some((s) => s.failovers > 1) ? "Slowest recovery" : "Recovery time", recovery, true]] : [],
      ...labels.map((label) => [label, figure(label), label !== "Intervention"]),
      ...both.every((s) => s.expectations) ? [["Expectations", (s) => ({ value: `${s.held} / ${s.expectations}` })]] : [], // a run with commands has none
    ].map(([label, of, always]) => ({ label, always, cells: both.map(of), differs: of(both[0]).value !== of(both[1]).value })).filter((row) => row.always || row.differs);
  }

  // strip draws when the database was up, on the part of the clock in which either future has trouble.
  function strip({ periods, length }, from, until) {
    const bar = (a, b, look) => b > from && svgNode("rect", { class: "served " + look, y: 2, height: 6, x: percent(Math.max(a - from, 0), until - from), width: percent(b - Math.max(a, from), until - from) });
    return svgNode("svg", { width: "100%", height: 10, "aria-hidden": "true" }, ...[bar(0, length, ""), ...periods.map((p) => bar(p.from, p.until, "is-" + p.tone))].filter(Boolean));
  }

  const letter = (i) => tag("b", "side side-" + "AB"[i], "AB"[i]);
  const keep = (element, key) => { element.dataset.keep = key; return element; };

  function tableOf(both) {
    const runs = both.map((f) => f.result.page.runs[0]), until = Math.max(...runs.map((run) => run.length)), from = Math.max(Math.min(...runs.map((run) => run.start)) - until / 20, 0);
    const here = (i) => both[i] === play.shown ? "here " : "";
    const head = (future, i) => Object.assign(tag("th", here(i), Object.assign(keep(button("", () => { play.look(future); play.tell(i ? "Now:" : "Before:"); },
      tag("span", "", play.comparison && letter(i), app.said(i ? "Now" : "Before")), strip(runs[i], from, until)), "future " + i), { ariaPressed: future === play.shown })), { scope: "col" });
    return tag("table", "", tag("thead", "", tag("tr", "", tag("td"), both.map(head))), tag("tbody", "", rowsOf(both.map((f) => f.result.summary)).map((row) =>
      tag("tr", row.differs ? "changed" : "", header("row", app.said(row.label)), row.cells.map((cell, i) =>
        tag("td", here(i) + (cell.tone === "bad" ? "bad" : ""), cell.tone === "bad" && "✗ ", app.say(cell.value)))))));
  }

  function commandOf(command, i, commands) {
    const remove = () => { app.change({ commands: commands.toSpliced(i, 1) }); app.run(); };
    return tag("li", "", button("linked", () => stage.visit(command.at), tag("time", "", clock(command.at)), " ", tag("code", "", command.line), command.cluster && ` (${command.cluster})`),
      Object.assign(button("quiet", remove, "✕"), { ariaLabel: app.say("Run without {line}", command), title: app.say("Run without {line}", command) }));
  }

  async function compare() {
    await play.compare();
    if (!play.comparison) return;
    Object.assign(byId("compared"), { tabIndex: -1 }).focus({ preventScroll: true });
    byId("compared").scrollIntoView({ behavior: still.matches ? "auto" : "smooth" });
  }

  async function leave() {
    await play.compare();
    panel.querySelector("[data-keep=compare]").focus();
  }

  function runOn() {
    const { summary: { length }, further } = app.result, line = `for ${further / second}s`;
    play.act({ line, at: length }, { text: "Running…" });
  }

  // markNew tells the moments that only one future has from those that both have.
  function markNew(other) {
    all("#moments ol > li").forEach((item, i) => {
      item.querySelector(".fresh")?.remove();
      if (other && !play.tells(other, page.run.moments[i])) item.querySelector("button > span").append(tag("small", "fresh", app.say(other === play.now ? "only before" : "new")));
    });
  }

  app.on("futures", () => {
    const { now, shown } = play, commands = now?.spec.commands ?? [];
    panel.hidden = !now?.before && !commands.length;
    if (!shown) return;
    panel.replaceChildren(...[
      commands.length > 0 && Object.assign(tag("ol", "commands", commands.map(commandOf)), { ariaLabel: app.say("Your commands") }),
      now.before && tableOf([now.before, now]),
      now.before && keep(button("linked", compare, app.said(play.comparison ? "Leave the comparison" : "Compare in full")), "compare"),
    ].filter(Boolean));
    byId("view-play").classList.toggle("commanded", shown.spec.commands?.length > 0);
    byId("compared-key")?.remove();
    if (play.comparison) byId("compared").querySelector("h2").after(make("p", { id: "compared-key" }, letter(0), app.said("Before"), letter(1), app.said("Now"), button("quiet", leave, app.said("Leave the comparison"))));
    markNew(now.before && (shown === now ? now.before : now));
  });
  // The report's comparison has buttons of its own that choose a run.
  stage.addEventListener("change", () => queueMicrotask(() => {
    const chosen = play.comparison && [play.now.before, play.now][page.chosen];
    if (chosen && chosen !== play.shown) play.look(chosen);
  }));
  byId("act").after(Object.assign(button("quiet", runOn, app.said("Run longer")), { id: "longer" }));
}
