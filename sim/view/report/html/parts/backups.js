// Each backup on a timeline, and the writes that a restore would lose. See film_backups.go.
class BackupTimeline {
  /**
   * @param {HTMLElement} element
   * @param {object} film
   */
  constructor(element, { diagrams: { backups, words, labels } }) {
    Object.assign(this, { data: backups, words, labels, restore: null });
    this.marks = backups.backups.map(({ phases }) => this.placed(block(""), phases[0].at));
    this.safe = block("writes-safe");
    this.exposed = block("writes-exposed");
    this.now = block("backup-now");
    this.headline = block("");
    this.caption = block("says");
    this.legend = block("");
    const ticks = backups.ticks.map(({ at, label }) => this.placed(block("", label), at));
    const chart = block("backup-chart",
      block("", worded(labels.backups)), block("backup-lane", ...this.marks),
      block("", worded(labels.writes)), block("writes-lane", this.safe, this.exposed, this.now),
      block(""), block("backup-ticks", ...ticks));
    chart.style.setProperty("--backups", this.marks.length || 1);
    element.append(this.headline, chart, this.caption, this.legend);
  }

  /** @type {(element: HTMLElement, from: number, until?: number) => HTMLElement} */
  placed(element, from, until) {
    element.style.left = 100 * from / this.data.length + "%";
    if (until !== undefined) element.style.width = 100 * Math.max(until - from, 0) / this.data.length + "%";
    return element;
  }

  /** @param {number} at */
  show(at) {
    const restore = this.data.restores[last(this.data.restores, at)];
    this.placed(this.safe, 0, restore.reaches);
    this.placed(this.exposed, restore.reaches, at);
    this.placed(this.now, at);
    if (this.restore === restore) return;
    this.restore = restore;
    this.headline.className = "backup-headline" + (restore.troubled ? " troubled" : "");
    this.headline.textContent = worded(this.words[restore.headline]).replace("{amount}", restore.amount);
    this.caption.textContent = worded(this.words[restore.caption]);
    const states = this.data.backups.map(({ phases, title }, i) => {
      const state = this.data.states.find(({ name }) => name === phases[last(phases, at)]?.state);
      Object.assign(this.marks[i], { hidden: !state }, state && {
        className: `backup-mark backup-${state.name}` + (i === restore.from ? " newest" : ""),
        textContent: state.sign,
        title: `${title}: ${worded(this.words[state.title])}`,
      });
      return state;
    });
    this.legend.replaceChildren(legendOf([
      ...this.data.states.map((state) => ({
        look: "backup-" + state.name,
        text: `${state.sign} ${worded(this.words[state.title])}`,
        used: states.includes(state),
      })),
      { look: "writes-safe", text: worded(this.labels.safe), used: restore.reaches > 0 },
      { look: "writes-exposed", text: worded(this.labels.exposed), used: true },
    ]));
  }
}

addClusterDiagram("backups", (element, film) => new BackupTimeline(element, film));
