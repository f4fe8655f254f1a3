// The choice among the pictures of a film. Flow draws the cluster; a diagram takes its place for another subject.

/** @typedef {{en: string, zh?: string}} Words A text of the film in each language. */
/** @typedef {{show: (at: number) => void, refresh?: () => void}} Diagram */

/**
 * The diagrams by subject. Flow draws a subject that has none, and finds its name in `flow.subject`.
 * @type {Record<string, (element: HTMLElement, film: object, say: (text: string) => string, terse: boolean) => Diagram>}
 */
const diagrams = {};

/** @type {(words?: Words) => string} */
const worded = (words) => words?.[document.documentElement.lang.slice(0, 2)] ?? words?.en ?? "";

/**
 * legendOf returns a legend with only the entries that are in use.
 * @param {{look: string, text: string, used: boolean}[]} entries
 */
function legendOf(entries) {
  const shown = entries.filter((entry) => entry.used)
    .map(({ look, text }) => make("span", {}, make("i", { className: "sample " + look }), text));
  return make("footer", { className: "keys", hidden: !shown.length }, ...shown);
}

/**
 * addClusterDiagram adds a diagram that shows one cluster. A run with several gets one for each that it applies to.
 * @param {string} subject
 * @param {(typeof diagrams)[string]} draw
 */
function addClusterDiagram(subject, draw) {
  diagrams[subject] = (element, film, ...more) => {
    if (!film.clusters) return draw(element, film, ...more);
    const parts = film.clusters.filter((cluster) => cluster.film.diagrams.subjects.includes(subject)).map((cluster) => {
      const header = make("header", {}, stands(make("b", {}, cluster.name), "cluster", cluster.name));
      const sheet = make("div");
      element.append(make("section", { className: "site" }, header, sheet));
      return draw(sheet, cluster.film, ...more);
    });
    return { show: (at) => parts.forEach((part) => part.show(at)) };
  };
}

class Pictures {
  /**
   * @param {HTMLElement} element
   * @param {object} film See Film in film.go.
   * @param {(text: string) => string} say
   * @param {boolean} terse
   */
  constructor(element, film, say, terse) {
    Object.assign(this, { element, film, say, terse, at: null, speed: 1 });
    this.flow = new Flow(element, film, say, terse);
    this.subjects = film.subjects ?? [];
    this.buttons = this.subjects.map(({ name }) => make("button", { type: "button", onclick: () => this.pick(name) }));
    this.sheet = make("div", { className: "diagram" });
    this.lost = make("div", { className: "diagram-lost" });
    const hidden = this.buttons.length < 2;
    element.prepend(make("div", { className: "subjects", role: "group", hidden }, ...this.buttons), this.sheet);
    this.sheet.after(this.lost);
    // The reader's choice outlasts a change of the run, unless the new run is about something else.
    const { picked, pickedOver } = element.dataset;
    const keepsChoice = pickedOver === film.subject && this.subjects.some(({ name }) => name === picked);
    this.choose(keepsChoice ? picked : film.subject ?? "writes");
  }

  get losses() { return this.flow.losses; }

  /** @param {string} subject The reader's own choice. */
  pick(subject) {
    Object.assign(this.element.dataset, { picked: subject, pickedOver: this.film.subject });
    this.choose(subject);
    this.element.dispatchEvent(new Event("subject"));
  }

  /** @param {string} subject */
  choose(subject) {
    this.subject = this.flow.subject = this.element.dataset.subject = subject;
    this.language = document.documentElement.lang;
    this.subjects.forEach(({ name, title }, i) => {
      Object.assign(this.buttons[i], { textContent: worded(title), ariaPressed: String(name === subject) });
    });
    this.sheet.replaceChildren();
    this.element.classList.toggle("has-diagram", subject in diagrams);
    this.diagram = diagrams[subject]?.(this.sheet, this.film, this.say, this.terse);
    this.refresh();
  }

  /** @param {number} at In microseconds. */
  show(at) {
    this.at = at;
    if (this.language !== document.documentElement.lang) return this.choose(this.subject);
    this.flow.speed = this.speed;
    if (!this.diagram) return this.flow.show(at);
    this.flow.layout.show(at); // the clients and the faults stay visible
    this.diagram.show(at);
    const lost = this.flow.lostText(last(this.losses, at, (write) => write.lost) + 1);
    if (this.lost.textContent !== lost) this.lost.textContent = lost;
  }

  /** refresh adapts the picture to a new size. */
  refresh() {
    this.flow.at = null; // so that it only measures again, and lets nothing fall
    this.flow.refresh();
    this.diagram?.refresh?.();
    if (this.at !== null) this.show(this.at);
  }

  /** @type {(names: string[], cluster?: string) => void} */
  aim(names, cluster) { this.flow.aim(names, cluster); }
}

/** pictureOf draws a film into an element. */
const pictureOf = (element, film, say = (text) => text, terse = false) => new Pictures(element, film, say, terse);
