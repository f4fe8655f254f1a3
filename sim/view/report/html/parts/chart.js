// The chart shows a period of the run. That period is its state: it is never read back from a size or a scroll position, so layout cannot change it.
const frame = byId("frame"), lanes = byId("lanes"), axis = byId("axis");

class Chart {
  from = 0;
  long = 1;
  pointed = null; // the instant of the event whose causes are shown

  // load draws the chosen run, or both runs of a comparison.
  load() {
    this.drawn = new Lanes(page.data.compared ? [0, 1] : [page.chosen]);
    byId("names").replaceChildren(...this.drawn.names);
    byId("rows").replaceChildren(...this.drawn.rows);
    byId("legend").replaceChildren(...this.drawn.legend());
    byId("brush-back").replaceChildren(...served(9, 6));
    lanes.setAttribute("height", this.drawn.height);
    this.look(this.from, this.long);
  }

  // open shows the part of the run in which something happens.
  open() {
    const { start, moments, length } = page.run, until = moments.at(-1)?.at > start ? moments.at(-1).at : length, around = Math.max((until - start) / 12, second);
    this.look(start - around, until - start + 2 * around);
  }

  look(from, long) {
    this.long = clamp(long, Math.min(2e3, page.length), page.length);
    this.from = clamp(from, 0, page.length - this.long);
    this.draw();
  }

  // zoom changes the magnification by a factor, and keeps the instant at in place.
  zoom(by, at = this.from + this.long / 2) {
    const long = Math.max(this.long / by, 2e3);
    this.look(at - (at - this.from) * (long / this.long), long);
  }

  pan(share) { this.look(this.from + share * this.long, this.long); }
  shows(at) { return at >= this.from && at <= this.from + this.long; }
  follow(at) { if (!this.shows(at)) this.look(at - 0.1 * this.long, this.long); }
  x(at) { return percent(at - this.from, this.long); }

  instantAt(clientX) {
    const box = lanes.getBoundingClientRect();
    return this.from + ((clientX - box.left) / box.width) * this.long;
  }

  point(at) {
    this.pointed = at;
    if (at !== null) this.follow(at);
    this.now();
  }

  now() {
    this.line(byId("now"), stage.at);
    this.line(byId("cursor"), this.pointed);
  }

  line(element, at) {
    if (element.classList.toggle("away", at === null || !this.shows(at))) return;
    element.setAttribute("x1", this.x(at));
    element.setAttribute("x2", this.x(at));
  }

  // draw places everything. The width in pixels only decides which labels fit.
  draw(width = this.paper ?? Math.max(lanes.getBoundingClientRect().width, 1)) {
    const { periods, instants, marks, bars } = this.drawn, pixel = this.long / width;
    for (const period of periods) this.place(period, pixel);
    for (const { element, at } of instants) this.line(element, at);
    for (const row of marks) this.stack(row, pixel);
    for (const { element, long } of bars) element.setAttribute("viewBox", `${this.from / long} 0 ${this.long / long} 2`);
    this.ticks(width);
    this.now();
    byId("range").textContent = [this.from, this.from + this.long].map((at) => this.long < 10 * second ? precise(at) : clock(at)).join(" – ");
    drawBrush();
  }

  // place cuts a period to the visible part, so that its label is at the beginning of that. Even the briefest period stays visible.
  place({ element, from, until, label }, pixel) {
    const left = Math.max(from, this.from), long = Math.min(until, this.from + this.long) - left;
    if (element.classList.toggle("away", long < 0)) return;
    element.setAttribute("x", this.x(left));
    element.setAttribute("width", percent(Math.max(long, 2 * pixel), this.long));
    if (label) element.classList.toggle("tight", long / pixel < 6.6 * label.textContent.length + 12);
  }

  // stack puts each mark on the first of three lines that has room for it.
  stack(marks, pixel) {
    const taken = [-Infinity, -Infinity, -Infinity];
    for (const { element, at } of marks) {
      if (element.classList.toggle("away", !this.shows(at))) continue;
      const free = taken.findIndex((other) => at - other >= 15 * pixel), line = free < 0 ? taken.indexOf(Math.min(...taken)) : free;
      taken[line] = at;
      element.setAttribute("x", this.x(at));
      element.setAttribute("y", rowHeight / 2 + markLine * line);
    }
  }

  ticks(width) {
    const step = roundStep(this.long, Math.max(width / 95, 2)), digits = Math.max(0, 6 - Math.floor(Math.log10(step))), texts = [], lines = [];
    for (let at = Math.ceil(this.from / step) * step; this.shows(at); at += step) {
      const x = this.x(at), text = precise(at, digits);
      if (((this.from + this.long - at) / this.long) * width > 7.5 * text.length + 4) texts.push(svgNode("text", { x, y: 16 }, text));
      lines.push(svgNode("line", { class: "grid", x1: x, x2: x, y2: "100%" }));
    }
    axis.replaceChildren(...texts);
    byId("grid").replaceChildren(...lines);
  }

  // step moves the focus to the next or previous thing in a lane, or to the lane above or below.
  step(key) {
    const times = new Map([...this.drawn.periods.map((p) => [p.element, p.from]), ...this.drawn.marks.flat().map((m) => [m.element, m.at])]);
    const rows = all(".lane", lanes).map((lane) => all(".span, .mark, .bars", lane)).filter((things) => things.length);
    const now = document.activeElement, row = rows.findIndex((things) => things.includes(now)), at = Math.max(times.get(now) ?? 0, this.from);
    const nearest = (things) => things?.findLast((thing) => times.get(thing) <= at) ?? things?.[0];
    const along = { ArrowLeft: -1, ArrowRight: 1 }[key];
    const next = row < 0 ? nearest(rows[0]) : along ? rows[row][rows[row].indexOf(now) + along] : nearest(rows[row + (key === "ArrowDown" ? 1 : -1)]);
    if (next?.matches(".away")) this.follow(times.get(next));
    next?.focus();
  }

  key(e) {
    if (e.ctrlKey || e.metaKey || e.altKey) return;
    const share = { ArrowLeft: -0.2, ArrowRight: 0.2 }[e.key];
    if (e.key === "+" || e.key === "=") this.zoom(1.6);
    else if (e.key === "-") this.zoom(1 / 1.6);
    else if (e.key === "0") this.look(0, page.length);
    else if (e.shiftKey && share) this.pan(share);
    else if (e.key.startsWith("Arrow")) this.step(e.key);
    else if (e.key === "Enter" || e.key === " ") document.activeElement.dispatchEvent(new MouseEvent("click", { bubbles: true }));
    else return;
    e.preventDefault();
  }
}

const chart = new Chart();
frame.addEventListener("keydown", (e) => chart.key(e));
axis.addEventListener("click", (e) => stage.jump(chart.instantAt(e.clientX)));
byId("zoom-in").addEventListener("click", () => chart.zoom(1.6));
byId("zoom-out").addEventListener("click", () => chart.zoom(1 / 1.6));
byId("zoom-all").addEventListener("click", () => chart.look(0, page.length));
new ResizeObserver(() => chart.drawn && chart.draw()).observe(frame);

frame.addEventListener("wheel", (e) => {
  if (e.ctrlKey || e.metaKey) chart.zoom(Math.exp(-e.deltaY * 0.005), chart.instantAt(e.clientX));
  else if (Math.abs(e.deltaX) > Math.abs(e.deltaY)) chart.pan(e.deltaX / lanes.getBoundingClientRect().width);
  else return;
  e.preventDefault();
}, { passive: false });

// One pointer drags the chart. Two fingers zoom around the middle between them.
const fingers = new Map();
let dragged = 0; // pixels since the pointer went down
lanes.addEventListener("pointerdown", (e) => { if (!e.button) fingers.set(e.pointerId, e); dragged = 0; });
addEventListener("pointermove", (e) => {
  const before = fingers.get(e.pointerId), other = [...fingers.values()].find((f) => f !== before), apart = (f) => Math.max(Math.hypot(f.clientX - other.clientX, f.clientY - other.clientY), 1);
  if (!before) return;
  fingers.set(e.pointerId, e);
  dragged += Math.abs(e.clientX - before.clientX);
  if (other) chart.zoom(apart(e) / apart(before), chart.instantAt((e.clientX + other.clientX) / 2));
  else chart.pan((before.clientX - e.clientX) / lanes.getBoundingClientRect().width);
});
for (const type of ["pointerup", "pointercancel"]) addEventListener(type, (e) => fingers.delete(e.pointerId));
lanes.addEventListener("click", (e) => { if (e.detail && dragged > 5) e.stopPropagation(); }); // the end of a drag is no click
