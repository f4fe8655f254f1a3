// The data on its way, drawn over the layout of one or several clusters: the cells of logs, what travels, walls, and what is lost.
const authors = 4; // colours
const mostFlying = 5; // of one sort, to or from one thing
const mostPiled = 240;

const penAt = ({ x, y }, dx = 0, dy = 0) => `M${(x + dx).toFixed(1)} ${(y + dy).toFixed(1)}`;
const oblong = (at, wide, high) => `${penAt(at, -wide / 2, -high / 2)}h${wide.toFixed(1)}v${high.toFixed(1)}h${(-wide).toFixed(1)}z`;
const square = (at, size) => oblong(at, size, size);
const dot = (at, r) => `${penAt(at, -r)}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const cross = (at, r) => `${penAt(at, -r, -r)}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;
const crown = (at, u) => `${penAt(at, -u, 0.6 * u)}l${-0.2 * u} ${-1.3 * u}l${0.7 * u} ${0.55 * u}l${0.5 * u} ${-0.85 * u}l${0.5 * u} ${0.85 * u}l${0.7 * u} ${-0.55 * u}l${-0.2 * u} ${1.3 * u}z`;
const drum = (at, u) => `${penAt(at, -u, -0.7 * u)}a${u} ${0.4 * u} 0 0 0 ${2 * u} 0a${u} ${0.4 * u} 0 0 0 ${-2 * u} 0v${1.4 * u}a${u} ${0.4 * u} 0 0 0 ${2 * u} 0v${-1.4 * u}`;

// sample returns about so many of the things in a period. Each stays chosen for as long as their number is much the same.
function sample(things, from, to, most, when) {
  const first = last(things, from, when) + 1, end = last(things, to, when) + 1, every = 2 ** Math.ceil(Math.log2(Math.max((end - first) / most, 1))), some = [];
  for (let i = first; i < end; i++) if (((i * 0.618034) % 1) * every < 1) some.push(things[i]);
  return some;
}

class Flow {
  // say returns a text of the picture in the language of the page. A terse picture leaves it to the colour that a pod is not Ready.
  constructor(element, film, say, terse) {
    Object.assign(this, { element, film, say, at: null, paths: new Map() });
    this.speed = 1; // of playback: it determines how long messages are visible; 0 shows none
    this.ledgers = (film.ledgers ?? []).map((ledger) => new Ledger(ledger, film.clients));
    this.logs = this.ledgers.flatMap((ledger) => ledger.logs);
    this.losses = this.ledgers.flatMap((ledger) => ledger.writes.filter((w) => w.lost < Infinity)).sort((a, b) => a.lost - b.lost);
    this.layout = new (film.clusters ? Clusters : Picture)(element, film, say, terse, this.logs);
    this.sites = this.layout.sites ?? [{ name: "", picture: this.layout }];
    this.tray = make("div", { className: "tray", hidden: !this.losses.length }, this.pile = make("i"), this.counted = make("b"));
    this.svg = svgNode("svg", { class: "flow", "aria-hidden": "true" }, this.labels = svgNode("g", {}));
    (this.layout.pending ?? element.lastChild).after(this.tray);
    element.append(legendOf(this.logs.length ? this.legend() : []), this.svg);
  }

  /** legend returns what the picture can draw, and whether this run has it. */
  legend() {
    const writes = this.ledgers.flatMap((ledger) => ledger.writes);
    const key = (look, text, used) => ({ look, text: this.say(text), used });
    const acknowledged = Array.from({ length: authors }, (_, colour) => {
      const pods = this.ledgers.flatMap((ledger) => ledger.leaders.filter((_, i) => i % authors === colour));
      const text = this.say("acknowledged by {pods}").replace("{pods}", () => pods.join(this.say(", ")));
      const used = writes.some((w) => w.author % authors === colour && w.confirmed < Infinity);
      return { look: "solid by-" + colour, text, used };
    });
    const oneColour = writes.every((w) => w.author === 0);
    return [
      ...oneColour ? [key("solid", "acknowledged write", acknowledged[0].used)] : acknowledged,
      key("hollow", "not acknowledged", writes.some((w) => w.confirmed > w.at)),
      key("gap", "not here", this.ledgers.some((ledger) => ledger.logs.length > 1)),
      key("lost", "lost write", this.losses.length > 0),
      key("pause", "writes failed", this.ledgers.some((ledger) => ledger.pauses.length > 0)),
      key("refused", "request fails", this.film.requests.some(([, , , ok]) => !ok)),
    ];
  }

  aim(names, cluster) { this.layout.aim(names, cluster); }

  // refresh adapts the picture to a new size.
  refresh() {
    for (const { picture } of this.sites) {
      picture.moved = true;
      picture.confine([]); // a diagram hides the zones, but not the clients
    }
    if (this.at !== null) this.show(this.at);
  }

  // show shows the state at an instant.
  show(at) {
    const before = this.at ?? at, lost = last(this.losses, at, (w) => w.lost) + 1, moves = !still.matches && this.speed > 0;
    const falling = moves ? sample(this.losses, before, at, 100, (w) => w.lost).map((w) => [w, this.cells?.get(w)]) : [];
    this.at = at;
    this.layout.show(at);
    for (const ledger of this.ledgers) ledger.go(at);
    for (const { picture } of this.sites) picture.confine(this.confined(picture));
    if (this.lost !== lost) {
      this.counted.textContent = this.lostText(lost);
      this.element.classList.toggle("has-lost", lost > 0);
      this.lost = lost;
    }
    if (this.sites.some((site) => site.picture.moved)) this.measure();
    Object.assign(this, { drawn: new Map(), cells: new Map(), flight: moves ? Math.min(5e5 * this.speed, 4e6) : 0 });
    for (const log of this.logs) log.spot = null;
    for (const site of this.sites) this.drawSite(site);
    for (let i = 0; i < Math.min(lost, mostPiled); i++) this.draw("lost flat", square(this.piled(i), 0.82 * this.grain));
    if (moves) this.drawTraffic();
    this.labels.replaceChildren(...moves ? this.sites.flatMap((site) => this.drawVotes(site)) : []);
    this.flush();
    for (const [write, from] of falling) this.fall(write, from);
  }

  /**
   * confined returns the clients that a partition has cut off together with a zone. Such a client does not learn where
   * its Service points now, so it is wired to the pod on its side that took its latest write.
   * @param {Picture} picture
   * @returns {{client: number, zone: string, pod?: string}[]}
   */
  confined({ rows, film }) {
    return rows.filter((row) => row.sides && row.state !== "degrade").flatMap((row) => row.sides).flatMap((side) => {
      const zones = film.zones.filter((zone) => zone.nodes.some((node) => side.includes("node " + node)));
      if (zones.length !== 1 || film.zones.length === 1) return [];
      return film.clients.flatMap(({ name, zone }, client) => {
        if (zone !== zones[0].name || !side.includes("client " + name)) return [];
        const latest = (ledger) => ledger.writes.findLast((w) => w.client === client && w.at <= this.at);
        const pods = this.ledgers.map((ledger) => ledger.logs[latest(ledger)?.log]?.pod);
        return { client, zone, pod: pods.find((pod) => side.includes("pod " + pod)) };
      });
    });
  }

  /** @param {number} lost How many acknowledged writes have been lost. */
  lostText(lost) {
    const text = this.say(lost === 1 ? "1 acknowledged write lost" : "{count} acknowledged writes lost");
    return lost ? text.replace("{count}", lost.toLocaleString("en")) : "";
  }

  draw(look, path) { this.drawn.set(look, (this.drawn.get(look) ?? "") + path); }

  // flush puts all shapes of one look into one path, which is what keeps a frame cheap. What flies lies on top.
  flush() {
    for (const look of this.drawn.keys()) {
      if (this.paths.has(look)) continue;
      this.paths.set(look, svgNode("path", { class: look }));
      this.svg.insertBefore(this.paths.get(look), look.startsWith("flies") ? this.labels : look.startsWith("wall") ? this.svg.querySelector(".flies, g") : this.svg.firstChild);
    }
    for (const [look, path] of this.paths) {
      const d = this.drawn.get(look) ?? "";
      if (path.shape !== d) path.setAttribute("d", path.shape = d);
    }
  }

  // measure finds where the layout has put things.
  measure() {
    const origin = this.svg.getBoundingClientRect(), where = (element) => boxOf(element, origin), grids = [];
    for (const site of this.sites) {
      site.picture.link();
      site.things = all("[data-is]", site.picture.picture).map((element) => ({ element, ...element.dataset, box: where(element) })).filter((thing) => thing.box.high);
      site.boxes = new Map(site.things.map((thing) => [thing.is + " " + thing.name, thing.box]));
      for (const thing of site.things.filter((one) => one.element.matches(".thing"))) {
        for (const part of all(".log, .bar, .drum", thing.element)) thing[part.className] = where(part);
        if (thing.log) grids.push(thing.log);
      }
    }
    this.unit = where(this.sites[0].picture.ruler).wide * 2 || 16;
    this.columns = Math.max(Math.floor(2 * Math.min(...grids.map((box) => box.wide), 1e3) / this.unit), 1);
    for (const site of this.sites) {
      const members = site.things.filter((thing) => thing.log && thing.is === "pod").map((thing) => "pod " + thing.name);
      const confined = site.picture.confined.map(({ client }) => "client " + this.film.clients[client].name);
      site.walls = site.picture.rows.filter((row) => row.sides).map((row) => new Wall(row, site.boxes, members, this.unit, confined));
    }
    const cut = this.element.querySelector(".pair > .site-links:has(.t-bad)"), line = cut && where(cut);
    this.border = line && { ...line, ...line.wide < line.high ? { wide: 0 } : { high: 0 } };
    this.heap = where(this.pile);
    this.grain = Math.min(this.unit, Math.sqrt(3 * this.heap.wide * this.heap.high / Math.min(this.losses.length, mostPiled)) || 1);
    this.svg.style.setProperty("--unit", this.unit + "px");
  }

  drawSite(site) {
    const own = this.logs.filter((log) => log.cluster === site.name && log.life);
    for (const thing of site.things) {
      const { row } = thing.element;
      if (thing.drum) this.draw("drum", drum(thing.drum, 0.42 * this.unit));
      if (!row) continue;
      const fits = own.filter((log) => row.is === "volume" ? log.volume === row.volume : log.pod === row.name && log.life.node === row.on);
      const log = fits.sort((a, b) => a.life.at - b.life.at).at(row.is === "stray" ? 0 : -1);
      if (log && thing.log) this.drawLog(log, thing, site);
      if (log && thing.bar) this.drawBar(log, thing.bar);
      const corner = { x: thing.box.x + thing.box.wide - this.unit, y: thing.box.y - thing.box.high };
      if (log && thing.log && !log.runs) this.draw("stopped", cross(corner, 0.35 * this.unit));
      else if (row.leads && !site.copy) {
        const author = log?.author ?? 0;
        this.draw("flies crown by-" + author % authors, crown(corner, 0.7 * this.unit));
      }
    }
    for (const wall of site.walls) for (const box of wall.boxes) this.drawWall(box, wall.stops);
    if (this.border && site === this.sites[0]) this.drawWall(this.border, true);
  }

  drawWall(box, stops) {
    const path = box.wide && box.high ? oblong(box, 2 * box.wide, 2 * box.high) : `${penAt(box, -box.wide, -box.high)}l${2 * box.wide} ${2 * box.high}`;
    for (const look of stops ? ["wall bricks", "wall mortar"] : ["wall slows"]) this.draw(look, path);
  }

  // look returns how a write looks in a log that has it.
  look(write) { return write.lost <= this.at ? "lost" : (write.confirmed <= this.at ? "solid by-" : "hollow by-") + write.author % authors; }

  // drawLog draws the latest writes in a grid that scrolls by rows. They have the same places in all copies, so that what one lacks is a gap.
  drawLog(log, thing, site) {
    const box = thing.log, wide = 2 * box.wide / this.columns, rows = Math.max(Math.round(2 * box.high / this.unit), 1), high = 2 * box.high / rows;
    const size = 0.8 * Math.min(wide, high), dim = log.runs ? "" : " dim", places = new Map();
    const due = log.ledger.due(log), shown = log.ledger.latest(rows, this.columns), first = shown[0]?.n ?? 0;
    log.spot = { site, box: thing.box, thing: "pod " + log.pod, places, due };
    const behind = this.noteLag(log, thing.element.querySelector(".log"), shown, due);
    const cell = (i) => ({ x: box.x - box.wide + (i % this.columns + 0.5) * wide, y: box.y - box.high + (Math.floor(i / this.columns) + 0.5) * high });
    for (const i of this.pauses(log, log.ledger.writes)) if (i > first && i <= first + shown.length) this.draw("flies pause", penAt(cell(i - first - 1), wide / 2, -high / 2) + "v" + high);
    shown.forEach((write, i) => {
      const at = cell(i);
      places.set(write, at);
      if (due.lastIndexOf(write) < 0) return; // it belongs to a shard of other members
      if (behind && i < this.columns) return; // the note is there
      if (!holds(log, write)) return write.lost <= this.at ? this.draw("hole", square(at, 0.8 * size)) : this.draw("gap", dot(at, 0.12 * size));
      this.cells.set(write, at);
      this.draw(this.look(write) + dim, square(at, size));
    });
  }

  /**
   * noteLag marks a log that has only older writes than those shown, since it would look empty.
   * @type {(log: object, grid: HTMLElement, shown: object[], due: object[]) => boolean}
   */
  noteLag(log, grid, shown, due) {
    const has = (write) => holds(log, write);
    const behind = shown.includes(due.at(-1)) && !shown.some(has) && due.some(has);
    const text = behind ? this.say("only older writes") : "";
    if (grid.textContent !== text) grid.replaceChildren(text && make("small", {}, text));
    return behind;
  }

  // pauses returns after how many of a log's writes those of a client began to fail.
  pauses(log, due) {
    return new Set(sample(log.ledger.pauses, -1, this.at, 40, (at) => at).map((at) => last(due, at) + 1));
  }

  // drawBar draws all that a log has, as a part of all that it should have.
  drawBar(log, box) {
    this.draw("track", oblong(box, 2 * box.wide, 2 * box.high));
    const look = (w) => !holds(log, w) ? "" : w.lost <= this.at ? "lost" : "solid by-" + w.author % authors;
    const due = log.ledger.due(log), looks = due.map(look), each = 2 * box.wide / looks.length;
    for (const i of this.pauses(log, due)) if (i > 0) this.draw("flies pause", penAt(box, each * i - box.wide, -1.4 * box.high) + "v" + 2.8 * box.high);
    for (let from = 0, to = 1; from < looks.length; to++) {
      if (looks[to] === looks[from]) continue;
      if (looks[from]) this.draw(looks[from] + " flat", oblong({ x: box.x - box.wide + each * (from + to) / 2, y: box.y }, each * (to - from), 2 * box.high));
      from = to;
    }
  }

  // piled returns the place of a lost write in the tray.
  piled(i) {
    const { x, y, wide, high } = this.heap, rows = Math.max(Math.floor(2 * high / this.grain), 1);
    return { x: x + wide - (Math.floor(i / rows) + 0.5) * this.grain, y: y + high - (i % rows + 0.5) * this.grain };
  }

  // fall lets a lost write drop from its cell. That takes the viewer's time, since playback stands still to tell of a loss.
  fall(write, cell) {
    const from = cell ?? this.cells.get(write) ?? write.ledger.logs[write.log]?.spot?.box ?? { x: this.heap.x, y: 0 }, chance = (write.n * 0.618034) % 1;
    const to = this.piled(this.losses.indexOf(write) % mostPiled), path = svgNode("path", { class: "lost falls", d: square({ x: 0, y: 0 }, 0.9 * this.unit) });
    const step = ({ x, y }, turn, more) => ({ transform: `translate(${x}px, ${y}px) rotate(${turn}deg)`, ...more });
    this.svg.append(path);
    path.animate([step(from, 0, { easing: "ease-out" }), step({ x: from.x + (chance - 0.5) * 4 * this.unit, y: from.y - 1.5 * this.unit }, 30, { offset: 0.3, easing: "ease-in" }), step(to, 270)],
      { duration: 1300, delay: 900 * chance, fill: "backwards" }).onfinish = () => path.remove();
  }

  // fly draws something on a way. If the way ends early, it bursts there.
  fly(look, way, part, end = null) {
    if (part < 0 || part > 1) return;
    if (end === null || part < 0.6) {
      const at = way(end === null ? part : end * part / 0.6);
      return this.draw("flies " + look, look.includes("by-") ? square(at, 0.7 * this.unit) : dot(at, 0.24 * this.unit));
    }
    this.draw("flies refused", cross(way(end), this.unit * (0.2 + 0.7 * (part - 0.6))));
  }

  // clientAt returns the cluster that a client uses, and the boxes of it and of its Service.
  clientAt(client) {
    const thing = "client " + this.film.clients[client]?.name, site = this.sites.find((one) => one.boxes.has(thing));
    const confined = site?.picture.confined.find((one) => one.client === client), box = site?.boxes.get(thing);
    const below = box && { x: box.x, y: box.y + 2 * box.high }; // so that its writes do not hide its name
    if (confined?.pod) return { site, thing, box: below, service: below, reaches: [confined.pod] };
    const service = site?.picture.film.services[site.picture.film.clients[client].service];
    return site && { site, thing, box, service: site.boxes.get("service " + service), reaches: site.picture.rows.find((row) => row.is === "service" && row.name === service)?.to ?? [] };
  }

  // drawTraffic draws what happens around the instant. That ends where the cluster changes, or a write would fly to a pod that is gone.
  drawTraffic() {
    const { at, flight } = this, keys = this.sites.map(({ picture: { film } }) => [film.keys[last(film.keys, at)].at, film.keys[last(film.keys, at) + 1]?.at ?? Infinity]);
    this.began = Math.max(...keys.map((key) => key[0]));
    this.ends = Math.min(at + flight, ...keys.map((key) => key[1]));
    for (const [client, until, took, ok] of sample(this.film.requests, Math.max(at - 2 * flight, this.began), at, 2 * mostFlying, (r) => r[1])) {
      const from = this.clientAt(client), { writes } = this.film.clients[client];
      if (!from?.service || ok && writes && this.logs.length || this.layout.moves?.(client, until - took, at)) continue;
      const pod = "pod " + from.reaches[until % from.reaches.length], box = from.site.boxes.get(pod), wall = from.site.walls.find((one) => one.blocks(from.thing, pod));
      const way = box ? via(from.box, from.service, { x: box.x, y: box.y - box.high }) : via(from.box, null, from.service);
      this.fly(ok ? "served" : "asks", way, (at - until) / flight / 2, ok ? null : wall?.met(way) ?? 1);
    }
    for (const ledger of this.ledgers) {
      for (const write of sample(ledger.writes, at, this.ends, mostFlying)) {
        const from = this.clientAt(write.client), to = ledger.logs[write.log]?.spot;
        if (from && to) this.fly("hollow by-" + write.author % authors, via(from.box, from.service, to.box), 1 - (write.at - at) / flight);
      }
      for (const log of ledger.logs) if (log.spot && log.runs) this.drawCopies(ledger, log);
    }
  }

  // drawCopies draws the writes that travel to a log, and those that a wall keeps from it.
  drawCopies(ledger, log) {
    const { at, flight } = this, wayOf = (write, from) => arc(from.places.get(write) ?? from.box, log.spot.places.get(write) ?? log.spot.box);
    for (const change of sample(log.changes, Math.max(at - flight, this.began), this.ends, mostFlying)) {
      for (let i = 0, dots = Math.min(change.count, 5); i < dots; i++) {
        const write = ledger.writes[change.first + Math.floor(i * change.count / dots)], from = ledger.logs[write.log] !== log && ledger.source(write, log, at)?.spot;
        if (from) this.fly("solid by-" + write.author % authors, wayOf(write, from), (at - Math.max(write.at, change.at - flight)) / flight * (1 + i / 5));
      }
    }
    for (const write of sample(ledger.writes, Math.max(at - 1.5 * flight, this.began), at, mostFlying / 2)) {
      const from = !holds(log, write) && log.spot.due.includes(write) && ledger.logs[write.log]?.spot, way = from && arc(from.box, log.spot.box);
      const wall = from && (from.site === log.spot.site ? from.site.walls.find((one) => one.blocks(from.thing, log.spot.thing)) : this.border && { met: () => 0.48 });
      if (wall) this.fly("solid by-" + write.author % authors, way, (at - write.at) / flight / 1.5, wall.met(way));
    }
  }

  // drawVotes shows each vote for one and a half seconds of the viewer's time: first the request on its way, then the answer on its way back.
  // It shows none for more than two seconds of the run, or old votes would come back when playback speeds up. It returns their labels.
  drawVotes({ picture, boxes, walls }) {
    const while_ = Math.min(3 * this.flight, 2e6);
    return sample(picture.film.votes, this.at - while_, this.at, 2 * mostFlying).flatMap((vote) => {
      const part = (this.at - vote.at) / while_, [from, to] = [vote.from, vote.to].map((name) => "pod " + name), asks = part < 0.5;
      if (!boxes.has(from) || !boxes.has(to)) return [];
      const way = arc(boxes.get(from), boxes.get(to)), end = walls.find((wall) => wall.blocks(from, to))?.met(way) ?? 1, at = way(end * (asks ? part * 2 : vote.until ? 2 - part * 2 : 1));
      const text = asks ? "vote?" : !vote.until ? "no answer" : vote.granted ? "yes" : "no";
      if (asks || vote.until) this.draw("flies vote" + (asks ? "" : vote.granted ? " granted" : " denied"), dot(at, 0.42 * this.unit));
      else this.draw("flies refused", cross(at, 0.4 * this.unit));
      return svgNode("text", { x: at.x, y: at.y - 0.7 * this.unit }, this.say(text));
    });
  }
}
