// What comes below the story: the differences between two runs, and the details of the chosen one.
const section = (className, title, ...children) => tag("section", className, tag("h2", "", side(page.chosen), title), ...children);
const header = (scope, ...children) => Object.assign(tag("th", "", ...children), { scope });
const linked = (seq, text) => caused(button("linked", null, text), page.chosen, seq);

function drawDetails() {
  const { details: d, outcome } = page.run;
  byId("details").replaceChildren(...[
    page.data.compared && about(d.about), // the differences come first
    d.failovers && section("", "Failovers", d.failovers.map(failover)),
    section("", "The scenario as a test: " + outcome.word, figures(d.figures), d.judged && tag("ul", "judged", d.judged.map(judged))),
    eventList(page.chosen),
    ...d.tables.filter((t) => t.rows.length > 1).map(table),
    d.commands && section("on-terminal", "On the terminal", d.commands.map((c) => tag("pre", "terminal", tag("b", "", "$ " + c.typed), tag("span", "soft", "   # " + clock(c.at)), "\n" + c.output))),
    again(d),
  ].filter(Boolean));
}

function failover(f) {
  const whole = Math.max(f.phases.reduce((sum, p) => sum + p.took, 0), 1), around = Math.max(whole / 5, 1e5);
  const show = () => {
    chart.look(f.at - around, whole + 2 * around);
    byId("chart").scrollIntoView({ behavior: still.matches ? "auto" : "smooth" });
    frame.focus({ preventScroll: true });
  };
  let passed = 0;
  const rows = f.phases.map((p) => {
    const x = percent((passed += p.took) - p.took, whole);
    return tag("tr", "", header("row", linked(p.seq, p.name)), tag("td", "number", exact(p.took)), tag("td", "bar", svgNode("svg", { width: "100%", height: 16, "aria-hidden": "true" },
      svgNode("rect", { class: "track", y: 7.5, width: "100%", height: 1 }), svgNode("rect", { x, y: 2, width: percent(p.took, whole), height: 12, rx: 2 }), svgNode("rect", { x, y: 2, width: 2, height: 12 }))));
  });
  return tag("article", "failover", tag("h3", "", f.set, tag("span", "soft", ` at ${clock(f.at)} `), button("quiet screen", show, "Show in the chart")),
    tag("p", "soft", f.who + ". Cause: ", linked(f.causeSeq, f.cause)),
    tag("table", "waterfall", tag("tbody", "", rows), tag("tfoot", "", tag("tr", f.end.tone, header("row", f.end.label), tag("td", "number", f.end.value), tag("td", f.lost.tone ?? "soft", f.lost.value)))));
}

const judged = (j) => tag("li", "", tag("span", "sign " + j.tone, j.sign),
  tag("div", "", tag("b", "", j.name), " ", tag("span", j.tone, j.verdict), tag("span", "soft", " at " + clock(j.at)), j.note && tag("p", "", j.note), j.why && tag("p", "soft", j.why)));

function table({ title, rows: [head, ...rows], bad = [] }) {
  const isBad = (y, x) => bad.some(([row, column]) => row === y + 1 && column === x);
  const numbers = head.map((_, i) => i && rows.every((row) => /^(✗ )?[\d,]+$/.test(row[i])) ? "number" : "");
  return section("", title, tag("div", "wide", tag("table", "", tag("thead", "", tag("tr", "", head.map((text, i) => Object.assign(header("col", text), { className: numbers[i] })))),
    tag("tbody", "", rows.map((row, y) => tag("tr", "", row.map((text, i) => i ? tag("td", numbers[i] + (isBad(y, i) ? " bad" : ""), text) : header("row", text))))))));
}

function again(d) {
  const copier = (text) => button("quiet screen", (e) => copy(text, e.currentTarget), "Copy");
  const address = (href) => href.startsWith("https://") ? make("a", { href, rel: "noreferrer" }, href) : href;
  return section("", "Run it again", tag("div", "command", tag("code", "", d.reproduce), copier(d.reproduce)),
    tag("details", "", tag("summary", "", "The scenario as a file"), tag("div", "command", copier(d.yaml)), tag("pre", "yaml", d.yaml)),
    d.links && [tag("p", "", "Where people had this problem:"), tag("ul", "", d.links.map((href) => tag("li", "", address(href))))],
    tag("p", "soft small", "SHA-256 of the trace: ", tag("code", "", d.hash)));
}

async function copy(text, pressed) {
  try {
    await navigator.clipboard.writeText(text);
  } catch { // local files may not use the clipboard
    const area = document.body.appendChild(make("textarea", { value: text, readOnly: true, className: "unseen" }));
    area.select();
    document.execCommand("copy");
    area.remove();
    pressed.focus();
  }
  pressed.textContent = byId("said").textContent = "Copied";
  setTimeout(() => { pressed.textContent = "Copy"; }, 1500);
}

function drawCompared() {
  const c = page.data.compared, beside = (both) => tag("div", "beside", both.map((child, run) => tag("div", "", side(run), child)));
  if (!c) return byId("compared").replaceChildren();
  const first = (m, run) => m ? sentence(m, button("linked screen", () => { choose(run); stage.visit(m.at); }, "Show")) : tag("p", "soft", "This does not happen here.");
  const chain = (events, run) => events ? tag("ol", "chain", events.map((e) => tag("li", e === events.at(-1) ? "here" : "", link(run, e)))) : tag("p", "", "The run has ended.");
  const common = (p) => !p.alike ? "From the first event on." : `After ${count(p.alike, "event")} in common` + (p.last ? `, the last of them at ${precise(p.last.at)}: ${p.last.actor} ${p.last.text}.` : ".");
  byId("compared").replaceChildren(tag("section", "", tag("h2", "", "What is different"), tag("p", "lead", c.sentence),
    c.first && tag("article", "parting", tag("h3", "", "The first difference in the story"), beside(c.first.map(first))),
    tag("div", "tables", c.tables.map(differences)),
    c.partings?.map((p) => tag("article", "parting", tag("h3", "", p.title), tag("p", "soft", common(p)), beside(p.then.map(chain)))) ?? tag("p", "", "All events are the same, at the same times.")));
}

function differences({ title, rows }) {
  const head = [tag("span", "unseen", "Figure"), side(0), side(1), "B − A"].map((cell) => Object.assign(header("col", cell), { className: "number" }));
  return tag("div", "wide", tag("table", "differs", tag("caption", "", title), tag("thead", "", tag("tr", "", head)),
    tag("tbody", "", rows.map((r) => tag("tr", r.alike ? "alike" : "", header("row", r.name), [...r.side, r.alike ? "the same" : r.less].map((text) => tag("td", "number", text)))))));
}
