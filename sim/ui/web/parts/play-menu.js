// The menu of a thing: what can be done to it at the instant of the picture, questions about it, and a command line.
"use strict";
{
  const menu = byId("menu"), body = byId("menu-body"), line = byId("menu-line"), chooser = byId("menu-thing"), problem = byId("menu-problem");
  const kinds = { pod: "Pods", stray: "Pods", node: "Nodes", volume: "Claims", statefulset: "StatefulSets", link: "Links", fault: "Faults", service: "Services", client: "Clients", zone: "Zones", cluster: "Clusters" };
  const nameOf = (t) => t.name + (t.to ? " → " + t.to : "") + (t.cluster && t.kind !== "cluster" ? ` (${t.cluster})` : "");
  const sorts = { stray: "deleted", statefulset: "StatefulSet", service: "Service", volume: "claim", node: "node", client: "client", zone: "zone", cluster: "cluster" };
  const labelOf = (t, things) => sorts[t.kind] && things.some((other) => other !== t && kinds[other.kind] && nameOf(other) === nameOf(t)) ? `${nameOf(t)} (${app.say(sorts[t.kind])})` : nameOf(t);
  const ailing = () => byId("picture").querySelector(".chosen:is(.t-wait, .t-bad, .troubled, .nobody)");
  let open = null; // {thing, things, at, box, opener, offered}
  let drawn = 0; // counts the contents, so that a late answer does not replace a newer one

  play.menu = (thing, box, opener) => {
    stage.stop();
    const things = [thing, ...play.things().filter((other) => JSON.stringify(other) !== JSON.stringify(thing))];
    open = { things, at: Math.min(stage.at, page.run.length), seen: stage.at, shown: play.shown, box: { top: box.top + scrollY, left: box.left, right: box.right }, opener };
    chooser.replaceChildren(...[...new Set(Object.values(kinds))].flatMap((label) => {
      const options = things.flatMap((t, i) => kinds[t.kind] === label ? [new Option(labelOf(t, things), i)] : []).sort((a, b) => a.text.localeCompare(b.text, "en", { numeric: true }));
      return options.length ? [make("optgroup", { label: app.say(label) }, ...options)] : [];
    }));
    chooser.value = 0;
    byId("menu-at").textContent = app.say("at {at}", { at: clock(open.at) });
    line.value = "";
    menu.hidden = false;
    menu.querySelector("footer").append(byId("work"));
    pick(thing);
    (body.querySelector("button") ?? menu).focus({ preventScroll: true });
  };

  function close(refocus = menu.contains(document.activeElement)) {
    if (!open) return;
    const { opener } = open;
    open = null;
    play.outline(null);
    byId("status").after(byId("work"));
    menu.hidden = true;
    if (refocus) (opener.isConnected ? opener : all("#picture [data-keep]").find((e) => e.dataset.keep === opener.dataset.keep) ?? byId("picture")).focus({ preventScroll: true });
  }

  // place puts the menu beside its thing, where the window has room. On a phone the style sheet makes it a sheet at the bottom.
  function place() {
    const { box } = open, wide = menu.offsetWidth, width = document.documentElement.clientWidth;
    const left = box.right + 10 + wide < width || box.left - 10 < wide ? box.right + 10 : box.left - 10 - wide;
    menu.style.setProperty("--left", clamp(left, 8, width - wide - 8) + "px");
    const high = open.thing.kind === "pod" ? parseFloat(getComputedStyle(menu).maxHeight) : menu.offsetHeight; // "kill" stays under the pointer when the rest comes
    menu.style.setProperty("--top", Math.max(Math.min(box.top - 52, scrollY + innerHeight - high - 44), scrollY + 8) + "px");
  }

  // fill replaces the contents. It returns a function that says whether they are still there.
  function fill(children, wide = false) {
    const mine = ++drawn;
    problem.replaceChildren();
    body.replaceChildren(...children.filter(Boolean));
    menu.classList.toggle("roomy", wide);
    place();
    return () => open && drawn === mine;
  }

  function entry(says, typed, onclick, danger = false) {
    const element = button("entry", onclick, tag("span", "", says, danger && tag("b", "bad", " ⚠ ", app.say("can destroy data"))), tag("code", "", typed));
    element.dataset.keep = "entry " + says;
    return element;
  }

  function pick(thing) {
    open.thing = thing;
    play.outline(thing);
    open.offered = play.ask("actions", { at: open.at, thing });
    list();
  }

  // list shows the actions. "kill" is there before the simulator has answered, or has even arrived: the choice then waits for it.
  async function list() {
    const { thing, at, offered, shown: { spec } } = open, byName = "kill " + thing.name;
    const killing = async (call) => (await call("actions", { spec, at, thing })).actions.find((action) => action.kills)?.line ?? byName;
    const early = thing.kind === "pod" && entry(app.say("kill its process"), "", () => give(killing, byName));
    const current = fill([early, tag("p", "note waiting", app.said(simulator.ready ? "Looking for what can be done…" : "More choices come with the simulator."))]);
    try {
      const { actions, questions } = await offered;
      if (!current()) return;
      const asks = questions.filter((q) => q.word !== "why").map((q) => button("quiet", () => give(q.line), q.word));
      fill([...actions.map((a) => entry(app.say(a.says), a.line, () => give(a.line), a.danger)), !actions.length && tag("p", "note", app.said("Nothing can be done to it at this instant.")),
        tag("div", "asks", button("quiet", () => why(thing), ailing() ? app.said("Why is this stuck?") : app.said("Is anything stuck?")), asks)]);
      if (document.activeElement === menu) body.querySelector("button").focus({ preventScroll: true });
    } catch (error) {
      if (current()) error.stopped ? pick(thing) : refuse(error);
    }
  }

  function refuse(error) {
    if (open && error.what && !error.bug) {
      problem.replaceChildren("✗ " + error.what);
      place();
    }
    app.fail(error);
  }

  // answer shows the answer to a question in place of the actions.
  function answer(...children) {
    const back = button("quiet back", list, app.said("‹ Back")), current = fill([back, ...children], true);
    if (!body.contains(document.activeElement) && document.activeElement !== line) back.focus({ preventScroll: true });
    return current;
  }

  // give does what a line says. The second half of a double click must not start it again.
  async function give(typed, shown = typed, { at, cluster, steps } = { at: open.at, cluster: open.thing.cluster }) {
    const mine = open;
    if (mine.giving === shown) return;
    mine.giving = shown;
    problem.replaceChildren();
    const reply = await play.act({ line: typed, at, cluster, steps }, { text: "{line} at {at}…", line: shown, at: clock(at) }, refuse);
    if (mine.giving === shown) mine.giving = null;
    if (reply?.page) return byId("stage").scrollIntoView({ block: "nearest" });
    if (reply?.refusal) return refuse({ what: app.say("Refused: {why}", { why: reply.refusal }) });
    if (!reply) return;
    app.status(shown);
    if (open === mine) answer(make("pre", { tabIndex: 0 }, tag("b", "", "$ " + shown), "\n" + reply.answer.join("\n")));
  }

  // why first tells what is stuck, and then tries the cures, which takes a run for each.
  async function why(thing) {
    const mine = open, { spec } = play.shown, args = { spec, at: open.at, thing };
    const show = (told, trying) => answer(...play.findings(told, trying, (cure, finding) => give(cure.line, cure.line, { at: told.at, cluster: cure.cluster || finding.cluster, steps: cure.steps })));
    const told = await play.job({ text: "Looking for what is stuck…" }, spec, (call) => call("why", args), refuse);
    if (!told || open !== mine) return;
    const trying = told.findings.some((finding) => finding.cures.length), current = show(told, trying);
    app.status(told.findings[0]?.headline ?? told.fine);
    if (!trying) return;
    const tried = await play.job({ text: "Trying the cures…" }, spec, (call) => call("cures", args), refuse);
    if (current()) show(tried ?? told, false);
    if (tried) app.status(app.said("The cures were tried."));
  }

  // The command line lists its completions in place of the actions. A completion goes into the line, and Enter there runs it.
  let completing = false;
  async function complete() {
    if (!line.value.trim()) return list();
    if (completing) return;
    const mine = open, typed = line.value, before = drawn;
    completing = true;
    const found = await play.ask("complete", { at: open.at, line: typed, cluster: open.thing.cluster }).catch(() => []);
    completing = false;
    if (open !== mine || drawn !== before || problem.textContent) return;
    if (line.value !== typed) return complete();
    const take = (text) => { line.value = text + (text.endsWith(" ") || text.endsWith("=") ? "" : " "); line.focus(); complete(); };
    fill(found.length ? found.slice(0, 40).map((one) => entry(one.line, one.says, () => take(one.line))) : [tag("p", "note", app.said("Enter runs the line."))]);
  }
  line.oninput = () => { problem.replaceChildren(); complete(); };
  line.form.onsubmit = (e) => {
    e.preventDefault();
    if (line.value.trim()) give(line.value.trim());
  };

  menu.addEventListener("keydown", (e) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[e.key], stops = [...all(".entry, .asks button", body), line], place = stops.indexOf(e.target);
    if (e.key === "Escape") close(true);
    else if (by && (place >= 0 || e.target === menu)) stops.at(Math.max(place + by, -1) % stops.length).focus();
    else return;
    e.preventDefault();
  });
  chooser.onchange = () => pick(open.things[chooser.value]);
  byId("menu-close").onclick = () => close(true);
  addEventListener("pointerdown", (e) => menu.contains(e.target) || close(false), true);
  menu.addEventListener("focusout", (e) => e.relatedTarget && !menu.contains(e.relatedTarget) && close(false));
  stage.addEventListener("change", () => open && (stage.playing || stage.at !== open.seen) && close());
  app.on("futures", () => open && play.shown !== open.shown && close());
  app.on("view", () => close());
  addEventListener("resize", () => open && place());

  // A list of all things is the alternative to the picture.
  const act = button("quiet", () => {
    const things = play.things();
    if (things.length) play.menu(things.find((t) => t.kind === "pod") ?? things[0], act.getBoundingClientRect(), act);
    chooser.focus({ preventScroll: true });
  }, app.said("Do something here…"));
  document.querySelector(".extras").prepend(Object.assign(act, { id: "act", ariaHasPopup: "dialog" }));
}
