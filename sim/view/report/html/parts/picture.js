// The layout of a cluster at an instant. Flow draws the data over it.
const tones = { serving: "good", primary: "good", starting: "wait", waiting: "wait", unready: "wait", ending: "wait", failed: "bad", broken: "bad", apart: "" };
const nodeDots = ["well", "pods-troubled", "troubled", "off"]; // see filmRow.dot
const still = matchMedia("(prefers-reduced-motion: reduce)");

// stands notes on an element which thing of the cluster it stands for, so that a page can offer actions.
function stands(element, is, name) {
  Object.assign(element.dataset, { is, name });
  return element;
}

// boxOf returns the centre of an element, and half its size.
function boxOf(element, origin) {
  const box = element.getBoundingClientRect();
  return { x: box.left + box.width / 2 - origin.left, y: box.top + box.height / 2 - origin.top, high: box.height / 2, wide: box.width / 2 };
}

class Picture {
  constructor(picture, film, say, terse, logs) {
    Object.assign(this, { picture, film, say, terse, logs });
    this.key = null;
    this.moved = true; // since it was last measured
    this.places = new Map(); // the elements of pods, by name
    this.confined = []; // see confine
    this.build();
  }

  show(at) {
    const key = this.film.keys[last(this.film.keys, at)];
    if (this.key !== key) this.set(key);
    this.serve(at);
  }

  // build creates the elements that never move: clients, Services, zones and their nodes.
  build() {
    this.clients = this.film.clients.map((c) => stands(make("span", { className: "actor" }), "client", c.name));
    this.clients.forEach((client, i) => { client.style.order = this.film.clients[i].service; }); // so that their links do not cross
    this.services = this.film.services.map((name) => stands(make("span", { className: "actor service", textContent: name }), "service", name));
    this.machines = new Map();
    this.lobbies = new Map(this.film.zones.map((zone) => [zone.name, make("div", { className: "lobby" })]));
    this.outside = make("div", { className: "outside clients" }, ...this.clients);
    this.dots = new Map(this.film.zones.map((zone) => [zone.name, make("div", { className: "dots" })]));
    const zones = this.film.zones.map((zone) => {
      const machines = zone.nodes.map((name) => stands(make("div", { className: "machine" }), "node", name));
      zone.nodes.forEach((name, i) => this.machines.set(name, machines[i]));
      const element = make("div", { className: "zone" }, stands(make("h3", { textContent: zone.name }), "zone", zone.name), make("div", { className: "machines" }, ...machines), this.dots.get(zone.name));
      element.prepend(this.lobbies.get(zone.name));
      element.style.setProperty("--nodes", machines.length); // for pages that give zones room by their nodes
      return element;
    });
    this.faults = make("div", { className: "outside faults" });
    this.pending = make("div", { className: "outside pending" });
    this.grids = make("div", { className: "grids" });
    this.links = svgNode("svg", { class: "links", "aria-hidden": "true" });
    this.picture.replaceChildren(this.outside, make("div", { className: "outside services" }, ...this.services),
      make("div", { className: "zones" }, ...zones), this.pending, this.grids, this.faults, this.links, this.ruler = make("i", { className: "ruler" }));
    this.picture.classList.toggle("crowded", this.machines.size > 4);
    this.room();
  }

  // room reserves as much space in each node as it will ever need, so that nothing jumps during playback.
  room() {
    const most = new Map(), pods = new Set(this.logs.map((log) => log.pod)), parts = this.film.rows.some((row) => row.is === "data");
    const lines = pods.size > 9 ? 1 : pods.size > 4 || this.machines.size > 4 || parts ? 2 : 4;
    const data = (row) => (this.hasLog(row) ? lines + 1.4 : 0) + (this.hasBar(row) ? 0.9 : 0);
    this.picture.style.setProperty("--rows", lines);
    for (const key of this.film.keys) {
      const count = new Map();
      for (const row of key.rows) {
        const { is, on, truth, share } = this.film.rows[row];
        if (on) count.set(on, (count.get(on) ?? 0) + (is === "volume" ? 1.45 : truth || is === "stray" ? 3.1 : 1.95) + (share ? 1.15 : 0) + data(this.film.rows[row]));
      }
      for (const [node, n] of count) most.set(node, Math.max(most.get(node) ?? 0, n));
    }
    this.pending.hidden = !this.film.rows.some((row) => (row.is === "pod" || row.is === "volume") && !row.on);
    this.faults.classList.toggle("expected", this.film.rows.some((row) => row.is === "fault"));
    for (const [node, machine] of this.machines) machine.style.setProperty("--room", 2.4 + (most.get(node) ?? 0));
  }

  hasLog(row) { return row.is !== "volume" && Boolean(row.on) && this.logs.some((log) => log.pod === row.name); }

  // hasBar reports whether a thing keeps a whole log: a volume, or a pod that has none.
  hasBar(row) { return this.logs.some((log) => row.is === "volume" ? log.volume === row.volume : log.pod === row.name && !log.volume); }

  // set shows the state as of a key.
  set(key) {
    this.key = key;
    const rows = this.rows = key.rows.map((row) => this.film.rows[row]), of = (is) => rows.filter((row) => row.is === is);
    this.places.clear();
    for (const [name, machine] of this.machines) {
      const node = of("node").find((row) => row.name === name);
      machine.className = "machine" + (!node ? " missing" : node.state === "serving" ? "" : " troubled") + (node?.off ? " off" : "");
      machine.replaceChildren(make("header", {}, make("b", { textContent: name }), make("small", { textContent: this.noted(node ?? {}) })),
        ...rows.filter((row) => row.on === name && row.is !== "volume").sort((a, b) => Boolean(a.done) - Boolean(b.done)).map((row) => this.thing(row)),
        ...rows.filter((row) => row.on === name && row.is === "volume").map((row) => this.disk(row)));
    }
    this.pending.replaceChildren(...of("pod").filter((row) => !row.on).map((row) => this.thing(row)), ...of("volume").filter((row) => !row.on).map((row) => this.disk(row)));
    for (const [zone, dots] of this.dots) {
      const cells = of("nodes").find((row) => row.name === zone)?.cells ?? "";
      if (dots.cells !== cells) dots.replaceChildren(...[...dots.cells = cells].map((digit) => make("i", { className: nodeDots[digit] })));
    }
    this.grids.replaceChildren(...of("data").map((data) => partsGrid(data, rows.filter((row) => row.name === data.name), this.say)));
    this.faults.replaceChildren(...of("fault").map((row) => stands(make("span", { className: "actor nobody", textContent: row.name }), "fault", row.name)),
      ...of("rest").map((row) => make("span", { className: "actor unshown", textContent: row.name })));
    this.film.services.forEach((name, i) => {
      const service = of("service").find((row) => row.name === name);
      const unused = !service || service.state === "unused", nobody = !unused && !service.to;
      this.services[i].className = "actor service" + (nobody ? " nobody" : unused ? " unused" : "");
      this.services[i].textContent = name + (nobody ? this.say(": no pod") : "");
    });
    this.moved = true;
  }

  // aim outlines the pods and the nodes with these names.
  aim(names) {
    for (const [name, element] of [...this.places, ...this.machines]) element.classList.toggle("aimed", names.includes(name));
  }

  /**
   * confine draws some clients within their zones, and the others above the cluster.
   * @param {{client: number, zone: string, pod?: string}[]} confined With the pod to which each is still connected.
   */
  confine(confined) {
    if (JSON.stringify(confined) === JSON.stringify(this.confined)) return;
    this.confined = confined;
    this.outside.replaceChildren(...this.clients);
    for (const { client, zone } of confined) this.lobbies.get(zone).append(this.clients[client]);
    this.moved = true;
  }

  // only hides all clients but those with these names: the others use another cluster.
  only(names) {
    this.film.clients.forEach((client, i) => { this.clients[i].hidden = !names.includes(client.name); });
    this.moved = true;
  }

  // serve marks the clients whose requests fail.
  serve(at) {
    this.film.clients.forEach((client, i) => {
      const fails = client.failing[last(client.failing, at, (period) => period[0])]?.[1] > at;
      const text = (client.writes ? "✎ " : "◉ ") + client.name + (!fails ? "" : this.say(client.writes ? ": writes fail" : ": reads fail"));
      if (this.clients[i].textContent === text) return;
      this.clients[i].textContent = text;
      this.clients[i].classList.toggle("nobody", fails);
      this.moved = true;
    });
  }

  // noted lists the notes of a node or a pod.
  noted({ truth, notes = [], count, unready }) {
    const shown = truth ?? notes.slice(this.terse && unready && notes.length > 1 ? 1 : 0);
    return shown.map((note) => this.say(note).replace("{count}", count)).join(this.say(", "));
  }

  // thing draws a pod. Where two truths differ, the name and the crown are Kubernetes' view, and the note says what is really so.
  thing(row) {
    const tone = row.done ? "" : tones[row.state]; // a Job's pod that has ended well needs no attention
    const log = this.hasLog(row) && make("i", { className: "log" }); // above the notes, whose length changes
    const thing = make("div", { className: "thing t-" + (row.truth && tone === "good" ? "wait" : tone) + (row.state === "primary" ? " leads" : "") + (row.truth ? " belied" : row.promoted ? " promoted" : "") },
      make("b", { textContent: row.name + (row.truth && !log ? ":" : "") }), log || " ", make("small", { textContent: this.noted(row) }));
    if (row.share) thing.append(make("small", { className: "keeps", textContent: this.say(row.share) }));
    if (this.hasBar(row)) thing.append(make("i", { className: "bar" }));
    if (row.is === "pod") this.places.set(row.name, thing);
    return stands(Object.assign(thing, { row }), row.is, row.name);
  }

  disk(row) {
    const name = make("span", { textContent: row.name + (row.state === "broken" ? this.say(" is still attached here") : "") });
    const disk = make("div", { className: "thing disk t-" + tones[row.state], row }, make("i", { className: "drum" }), name, this.hasBar(row) ? make("i", { className: "bar" }) : "");
    return stands(disk, "volume", row.name);
  }

  // link draws the lines from clients to Services, and from those to pods. If other pods are above one, its line passes beside them.
  link() {
    const origin = this.links.getBoundingClientRect(), where = (element) => boxOf(element, origin), drawn = [];
    const clients = this.clients.map(where), services = this.services.map(where);
    const entrance = (pod) => {
      const first = pod.closest(".machine") && pod.previousElementSibling?.matches(".thing") && where(pod.parentNode.querySelector(".thing"));
      return { ...where(pod), beside: first && first.y - first.high };
    };
    const join = (from, to, ends, more = "") => {
      const top = from.y + from.high, bottom = to.beside || to.y - to.high, middle = (top + bottom) / 2;
      const x = to.beside ? to.x - to.wide - 4.5 : to.x, turn = to.beside ? `V${to.y - 4}q0 4 4.5 4` : "";
      drawn.push(svgNode("path", { class: "link" + more, d: `M${from.x} ${top}C${from.x} ${middle} ${x} ${Math.min(middle, top + 12)} ${x} ${bottom}${turn}` }));
      Object.assign(drawn.at(-1).dataset, ends);
    };
    this.film.clients.forEach((client, i) => {
      const confined = this.confined.find((one) => one.client === i), pod = this.places.get(confined?.pod);
      const to = confined ? pod && entrance(pod) : services[client.service];
      if (clients[i].high && to?.high) join(clients[i], to, { client: client.name, ...pod && { to: confined.pod } });
    });
    for (const service of this.rows.filter((row) => row.is === "service")) {
      const i = this.film.services.indexOf(service.name), used = this.film.clients.some((client, c) => client.service === i && clients[c].high);
      for (const pod of service.to ?? []) {
        if (this.places.has(pod) && services[i]?.high) join(services[i], entrance(this.places.get(pod)), { service: service.name, pod }, used ? "" : " idle");
      }
    }
    this.links.replaceChildren(...drawn);
    this.moved = false;
  }
}
