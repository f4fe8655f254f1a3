// The picture of several clusters: each has a Picture of its own, and the links are between them or below.
class Clusters {
  constructor(picture, film, say, terse, logs) {
    Object.assign(this, { film, say, key: null });
    this.sites = film.clusters.map(({ name, region, film: own }) => {
      const note = make("small"), inner = make("div", { className: "picture" });
      const header = make("header", {}, stands(make("b", { textContent: name }), "cluster", name), make("span", { textContent: region === name ? "" : region }), note);
      const clients = film.clients.map((client, i) => ({ ...client, service: own.clients[i].service }));
      const asked = film.rows.some((row) => row.is === "cluster" && row.name === name && row.to);
      return { name, note, asked, inner, element: make("section", { className: "site" }, header, inner), film: { ...own, clients } };
    });
    this.links = make("div", { className: "site-links" });
    const [first, ...others] = this.sites.map((site) => site.element), pair = others.length === 1;
    picture.replaceChildren(make("div", { className: "sites" + (pair ? " pair" : "") }, first, ...pair ? [this.links, ...others] : [...others, this.links]));
    picture.classList.remove("crowded");
    for (const site of this.sites) site.picture = new Picture(site.inner, site.film, say, terse, logs.filter((log) => log.cluster === site.name));
  }

  show(at) {
    const key = this.film.keys[last(this.film.keys, at)];
    if (this.key !== key) this.set(key);
    for (const { picture } of this.sites) picture.show(at);
  }

  // set shows the state of the clusters and links as of a key. Of many links it shows only those with a fault.
  set(key) {
    this.key = key;
    const rows = key.rows.map((row) => this.film.rows[row]), links = rows.filter((row) => row.is === "link");
    rows.filter((row) => row.is === "cluster").forEach((row, i) => {
      const { element, note, asked, picture } = this.sites[i];
      element.className = "site t-" + tones[row.state] + (asked ? "" : " unasked");
      note.textContent = this.say(row.note);
      this.sites[i].copy = row.copy;
      picture.only(row.to ?? []);
    });
    this.links.replaceChildren(...links.filter((row) => links.length <= 6 || ["wait", "bad"].includes(tones[row.state])).map((row) =>
      stands(make("span", { className: "actor t-" + tones[row.state], textContent: (links.length > 1 ? row.name + " " : "") + (row.state === "failed" ? "✂ " : "⇄ ") + this.say(row.note) }), "link", row.name)));
  }

  // moves reports whether a client has gone to another cluster between two instants.
  moves(client, from, to) {
    const { keys, rows, clients } = this.film, used = (at) => keys[last(keys, at)].rows.findIndex((row) => rows[row].to?.includes(clients[client].name));
    return used(from) !== used(to);
  }

  // aim outlines some pods and nodes of a cluster.
  aim(names, cluster) {
    for (const { name, picture } of this.sites) picture.aim(name === cluster ? names : []);
  }
}
