// The top of the page: the outcome, the choice of a run, and the list of moments.
const signOf = (m) => m.cause ? "cause" : m.own && m.tone === "plain" ? "note" : m.tone;
const sign = (name) => svgNode("svg", { class: "sign", width: 16, height: 16, viewBox: "-8 -8 16 16", "aria-hidden": "true" }, svgNode("use", { href: "#m-" + name }));

// unbroken keeps a number and its unit on one line.
const unbroken = (text) => text.split(/(\d+(?:\.\d+)? (?:ms|s|min|h)\b(?: \d+ (?:s|min)\b)?)/).map((part, i) => i % 2 ? tag("span", "unbroken", part) : part);
const figures = (list) => tag("dl", "figures", list.map((f) => tag("div", "", tag("dt", "", page.say(f.label)), tag("dd", "", tag("b", f.tone, unbroken(page.say(f.value))), f.note && tag("small", "", f.note)))));
const subject = (run) => [run.lineup ? make("span", { id: "what-runs" }, run.lineup) : "", tag("b", "", run.title), " ", run.name !== run.title ? tag("span", "run-name", run.name) : ""];
const outcome = ({ tone, headline, word, aside, figures: three }, level) => [tag(level, `headline ${tone} ${headline.length > 90 ? "long" : ""}`,
  (word === "FAIL" || word === "STOPPED") && tag("span", "failed-run", word + " "), unbroken(headline), " ", aside && tag("small", "", aside)), figures(three)];

function drawStory() {
  const { run, data } = page;
  document.title = data.compared ? data.title : run.title;
  for (const meta of all(`meta[name="description"], meta[property="og:description"]`)) meta.content = run.outcome.headline;
  byId("subject").replaceChildren(...subject(run));
  byId("outcome").replaceChildren(...outcome(run.outcome, "h1"));
  drawAlerts(run);
  byId("moments").hidden = !run.moments.length && !run.later;
  drawMoments(run);
  byId("context").replaceChildren(...[allRuns(), !data.compared && about(run.details.about)].filter(Boolean));
  markKnobs();
}

// drawMoments lists the story. The minor moments are in the list too, but hidden until one asks for them.
function drawMoments({ moments }) {
  const list = byId("moments").querySelector("ol"), more = button("linked show-all", () => fold(more.ariaExpanded === "true"));
  const fold = (folded) => {
    moments.forEach((m, i) => { list.children[i].hidden = folded && !!m.minor; });
    more.ariaExpanded = String(!folded);
    more.textContent = page.say(folded ? "Show all {n} moments" : "Show fewer", { n: moments.length });
  };
  list.replaceChildren(...moments.map((m) => tag("li", "is-" + signOf(m),
    button("", () => stage.visit(m.at), tag("time", "", clock(m.at)), sign(signOf(m)), tag("span", "", unbroken(m.text))))));
  byId("moments").querySelector(".show-all")?.remove();
  if (moments.some((m) => m.minor)) list.after(more);
  fold(true);
}

// drawAlerts says whether anybody would have been told, and lists what monitoring does after the end. The picture cannot go there.
function drawAlerts({ outcome: { told }, later }) {
  byId("told").hidden = !told;
  byId("told").replaceChildren(...told ? [sign(told.tone), tag("span", "", unbroken(told.value))] : []);
  byId("later").replaceChildren(...later ? [tag("h3", "", later.title),
    ...later.moments.map((m) => tag("p", "", tag("time", "", m.label), sign(m.tone), tag("span", "", unbroken(m.value))))] : []);
}

const about = (paragraphs) => paragraphs && tag("section", "about", tag("h2", "", page.say("About this scenario")), paragraphs.map((text) => tag("p", "", text)));

// allRuns lists the outcomes of all runs, to be read side by side.
function allRuns() {
  const { runs, knobs } = page.data;
  const name = (i) => page.data.compared ? distinction(i) : knobs.map((k) => k.name === "variant" || k.name === "run" ? k.values[i] : k.name + "=" + k.values[i]).join(", ");
  const open = (i) => { choose(i); scrollTo(0, 0); byId("stage-play").focus({ preventScroll: true }); };
  return runs.length > 1 && tag("section", "all-runs", tag("h2", "", runs.length > 2 ? `All ${runs.length} runs` : "Both runs"), tag("ul", "", runs.map((run, i) =>
    tag("li", i === page.chosen ? "here" : "", button("", () => open(i), sign(run.outcome.tone), tag("b", "", side(i), name(i)), tag("span", "", unbroken(run.outcome.headline)))))));
}

// turned returns the run in which one knob has another value, and as many of the others as possible stay as they are.
function turned(knob, value) {
  const { runs, knobs, compared } = page.data, kept = (i) => knobs.filter((k) => k.values[i] === k.values[page.chosen]).length;
  return compared ? value : [...runs.keys()].filter((i) => knob.values[i] === value).sort((a, b) => kept(b) - kept(a))[0];
}

// The two runs of a comparison can have the same name, so there a position of the knob is the index of a run.
const positions = (knob) => page.data.compared ? [0, 1] : [...new Set(knob.values)];

// distinction names a run of a comparison. If both have the same name, it adds what only the command of this one has.
function distinction(run) {
  const [own, other] = [run, 1 - run].map((i) => page.data.runs[i]), shared = other.details.reproduce.split(" ");
  return (own.name === other.name && own.details.reproduce.split(" ").filter((word) => !shared.includes(word) && word !== "--set").join(" ")) || own.name;
}

// drawKnobs draws each knob as radio buttons, which the arrow keys turn.
function drawKnobs() {
  const { knobs, compared } = page.data;
  byId("knobs").replaceChildren(...knobs.map((knob, k) => {
    const choices = positions(knob).map((value) => tag("label", "",
      make("input", { type: "radio", name: "knob-" + k, className: "unseen", onchange: () => choose(turned(knob, value)) }), sign("plain"), compared ? [side(value), distinction(value)] : value, tag("small")));
    return Object.assign(tag("div", "knob", tag("span", "", knob.name), tag("div", "", choices)), { role: "radiogroup", ariaLabel: knob.name });
  }));
}

// markKnobs shows at each position how the run ends that it leads to.
function markKnobs() {
  page.data.knobs.forEach((knob, k) => all("label", byId("knobs").children[k]).forEach((label, i) => {
    const to = turned(knob, positions(knob)[i]), { title, outcome } = page.data.runs[to];
    const figure = outcome.figures[deciding(positions(knob).map((value) => page.data.runs[turned(knob, value)].outcome))];
    label.querySelector("small").textContent = figure ? figure.label.toLowerCase() + ": " + figure.value : "";
    label.control.checked = to === page.chosen;
    label.title = title + "\n" + outcome.headline;
    label.querySelector("use").setAttribute("href", "#m-" + outcome.tone);
  }));
}

// deciding returns the index of the figure that tells runs apart whose signs are the same, or -1. Lost writes count before downtime.
function deciding(outcomes) {
  const differ = (of) => new Set(outcomes.map(of)).size;
  if (outcomes.length > 3 || differ((o) => o.tone) === outcomes.length) return -1;
  return [1, 0].find((f) => differ((o) => o.figures[f]?.value) > 1 && outcomes.every((o) => o.figures[f])) ?? -1;
}

// served draws over the whole run when the database was up.
function served(y, height) {
  const bar = (from, until, look) => svgNode("rect", { class: "served " + look, y, height, x: percent(from, page.length), width: percent(until - from, page.length) });
  return [bar(0, page.run.length, ""), ...page.run.periods.map((p) => bar(p.from, p.until, "is-" + p.tone))];
}

// drawStrip draws the bar beside Play, with the signs of the moments above. Where these would overlap, the gravest stays.
function drawStrip() {
  const { moments } = page.run, near = (12 * page.length) / (byId("strip").clientWidth || 1), shown = [];
  for (const kind of ["bad", "cause", "warn", "good", "note", "plain"]) {
    for (const m of moments) if (signOf(m) === kind && shown.every((other) => Math.abs(other.at - m.at) >= near)) shown.push(m);
  }
  for (const key of all(".strip .key span")) key.hidden = !page.run.periods.some((p) => key.matches(".is-" + p.tone));
  byId("strip").replaceChildren(...served(17, 6),
    ...shown.map((m) => svgNode("svg", { x: percent(m.at, page.length), y: 7, overflow: "visible" }, svgNode("use", { href: "#m-" + signOf(m), transform: "scale(.72)" }))));
}
