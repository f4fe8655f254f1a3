// The rows of the chart. Their heights are fixed here; Chart places their contents along the axis.
const rowHeight = 22, markLine = 14;
const groups = [["marks", ""], ["fault", "Faults"], ["client", "Clients"], ["leader", "Leader"], ["pod", "Pods"], ["node", "Nodes"], ["volume", "Volumes"]];

// rowsOf returns the rows of a kind. Rows of two runs with the same name are next to each other.
function rowsOf(kind, shown) {
  const rows = [];
  for (const run of shown) {
    const { moments, clients, lanes } = page.data.runs[run];
    const own = kind === "marks" ? moments.length ? [{ name: "What happened", moments }] : [] : kind === "client" ? clients.map((c, place) => ({ ...c, place })) : lanes.filter((l) => l.kind === kind);
    for (const row of own) {
      const twin = rows.findIndex((other) => other.name === row.name && other.run !== run);
      rows.splice(twin < 0 ? rows.length : twin + 1, 0, { ...row, run, height: row.moments ? rowHeight + 2 * markLine : row.bars ? 2 * rowHeight : rowHeight });
    }
  }
  return rows;
}

// Lanes has the elements of the chart, each with the time that it stands for.
class Lanes {
  names = [];
  rows = [];
  height = 0;
  periods = []; // {element, from, until, label}
  instants = []; // {element, at}
  marks = []; // by row: {element, at}
  bars = []; // {element, long}: long is the length of one bar
  meanings = new Map(); // for the legend: the look of each meaning

  constructor(shown) {
    for (const [kind, title] of groups) {
      const rows = rowsOf(kind, shown);
      if (title && rows.length) this.name(tag("div", "heading", title), rowHeight);
      for (const row of rows) this.row(kind, row);
    }
    const { compared } = page.data, at = Math.min(...(compared?.first ?? compared?.partings.at(-1)?.then.map((chain) => chain?.at(-1)) ?? []).map((m) => m?.at ?? Infinity));
    if (at < Infinity) this.rows.push(this.guide("parting", at));
  }

  name(element, height) {
    element.style.height = height + "px";
    this.names.push(element);
    this.height += height;
  }

  row(kind, row) {
    const { bands, moments } = page.data.runs[row.run];
    this.rows.push(svgNode("svg", { class: "lane k-" + kind, y: this.height, width: "100%", height: row.height },
      ...bands.map((band) => this.period(svgNode("rect", { class: "band", role: "img", height: row.height, "aria-label": band.text }), band)),
      svgNode("line", { class: "base", x2: "100%", y1: row.height, y2: row.height }),
      ...row.moments ? this.moments(row) : row.bars ? this.requests(row) : row.spans.map((span) => this.span(row, span))));
    this.name(Object.assign(tag("div", "name", tag("bdi", "", row.name), side(row.run)), { title: row.name }), row.height);
    if (row.moments && !page.data.compared) this.rows.push(...moments.filter((m) => m.cause).map((m) => this.guide("", m.at)));
  }

  guide(look, at) {
    const element = svgNode("line", { class: "guide " + look, y2: "100%" });
    this.instants.push({ element, at });
    return element;
  }

  period(element, { from, until }, label = null) {
    this.periods.push({ element, from, until, label });
    return element;
  }

  span(row, span) {
    const label = svgNode("text", { x: 6, y: 15 }, span.label ?? span.text), box = { y: 3, width: "100%", height: 16, rx: 2 };
    const shown = span.label && !span.text.includes(span.label) ? `, ${span.label}` : ""; // voice control goes by the visible words, whichever they are
    const element = svgNode("svg", { class: "span " + span.look, height: rowHeight, tabindex: -1, role: "button", "aria-label": `${row.name}: ${span.text}, ${precise(span.from)} to ${precise(span.until)}${shown}` },
      svgNode("rect", box), svgNode("rect", { ...box, class: "sign" }), label);
    if (span.means) this.meanings.set(span.means, span.look);
    return this.period(caused(element, row.run, span.seq), span, label);
  }

  moments(row) {
    const marks = row.moments.map((m) => ({ at: m.at,
      element: caused(svgNode("use", { class: "mark", href: "#m-" + signOf(m), tabindex: -1, role: "button", "aria-label": clock(m.at) + ": " + m.text }), row.run, m.seq) }));
    this.marks.push(marks);
    return marks.map((mark) => mark.element);
  }

  // requests draws bars: upwards for requests that succeeded, downwards for the others.
  requests({ run, place, about, bars }) {
    const most = Math.max(1, ...bars.map(([ok, failed, unknown]) => Math.max(ok, failed + unknown))) / 0.9;
    const path = (look, extent) => svgNode("path", { class: look, d: bars.map(extent).map(([from, high], i) => high ? `M${i} ${1 + from / most}v${high / most}h.86v${-high / most}z` : "").join("") });
    const element = svgNode("svg", { class: "bars", y: 2, width: "100%", height: 40, preserveAspectRatio: "none", "data-run": run, "data-client": place, role: "img", tabindex: -1, "aria-label": about },
      svgNode("rect", { class: "hit", width: bars.length, height: 2 }), path("ok", (b) => [0, -b[0]]), path("failed", (b) => [0, b[1]]), path("silent", (b) => [b[1], b[2]]));
    this.bars.push({ element, long: page.data.runs[run].length / bars.length });
    return [element, svgNode("line", { class: "middle", x2: "100%", y1: rowHeight, y2: rowHeight })];
  }

  legend() {
    const box = { y: 1, width: 22, height: 12, rx: 2 }, sample = (look, ...shapes) => svgNode("svg", { class: look, width: 22, height: 14, "aria-hidden": "true" }, ...shapes);
    return [...[...this.meanings].map(([means, look]) => tag("span", "", sample("span " + look, svgNode("rect", box), svgNode("rect", { ...box, class: "sign" })), means)),
      this.marks.length && tag("span", "", sign("cause"), "a fault or a command"),
      page.data.compared && tag("span", "", "┆ the runs diverge"),
      this.bars.length && tag("span", "", sample("bars", svgNode("path", { class: "ok", d: "M5 0h5v7h-5z" }), svgNode("path", { class: "failed", d: "M12 7h5v7h-5z" })), "requests: up succeeded, down failed or never answered"),
    ].filter(Boolean);
  }
}
