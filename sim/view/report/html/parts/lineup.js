// The pods of StatefulSets in ordinal order: the pictures of ordering and of updates. See film_lineups.go.

/** @typedef {{value?: string, was?: string, change?: "kept" | "changed"}} Fact */

const revisionColours = 4;

/** @type {(className: string, ...children: (Node | string)[]) => HTMLElement} */
const block = (className, ...children) => make("div", { className }, ...children);

class Lineups {
  /**
   * @param {"ordering" | "update"} subject
   * @param {HTMLElement} element
   * @param {object} film
   * @param {(text: string) => string} say
   * @param {boolean} terse
   */
  constructor(subject, element, film, say, terse) {
    Object.assign(this, { subject, element, say, terse, data: film.diagrams, key: null });
    /** @type {Map<string, object>} They outlast the keys, so that the partition keeps the focus during playback. */
    this.sections = new Map();
  }

  /** @param {string} name */
  label(name) { return worded(this.data.labels[name]); }

  /** @param {number} index */
  words(index) { return worded(this.data.words[index]); }

  /** @param {number} at */
  show(at) {
    const key = this.data.keys[last(this.data.keys, at)];
    if (this.key === key) return;
    this.key = key;
    const sections = key.rows.map((row) => this.drawSet(this.data.lineups[row])), shown = [...this.element.children];
    if (!sections.length) sections.push(block("says", this.label("noSet")));
    const same = sections.length === shown.length && sections.every((section, i) => section === shown[i]);
    if (!same) this.element.replaceChildren(...sections);
    this.element.style.setProperty("--sets", sections.length);
  }

  /** @param {string} name Of a StatefulSet. */
  sectionOf(name) {
    if (this.sections.has(name)) return this.sections.get(name);
    const heading = block("set-heading"), slots = block("slots"), caption = block("says"), legend = block("");
    const track = block("slot-track", slots);
    const element = block("lineup of-" + this.subject, heading, block("slot-scroller", track), caption, legend);
    const movable = Boolean(this.element.closest("[data-movable]"));
    const line = this.subject === "update" ? new PartitionLine(track, movable, (word) => this.label(word)) : null;
    if (line && !this.terse) element.append(line.hint);
    return this.sections.set(name, { element, heading, slots, caption, legend, line }).get(name);
  }

  /** @param {object} lineup See filmLineup. */
  drawSet(lineup) {
    const section = this.sectionOf(lineup.name), telling = lineup.tellings[this.subject];
    const slots = (lineup.slots ?? []).map((index) => this.data.slots[index]);
    section.element.style.setProperty("--slots", Math.max(slots.length, 1));
    section.heading.replaceChildren(stands(make("b", {}, "StatefulSet " + lineup.name), "statefulset", lineup.name),
      " ", this.words(telling.heading));
    section.slots.replaceChildren(...slots.map((slot) => this.drawSlot(slot, lineup, telling.next)));
    section.caption.textContent = this.words(telling.caption);
    section.line?.set(lineup);
    section.legend.replaceChildren(legendOf((lineup.revisions ?? []).map(({ number, letter, text, target }) => ({
      look: "solid revision-" + number % revisionColours,
      text: `${letter}: ${text}` + (target ? ` (${this.label("target")})` : ""),
      used: this.subject === "update",
    }))));
    return section.element;
  }

  /** @type {(slot: object, lineup: object, next?: string) => HTMLElement} */
  drawSlot(slot, lineup, next) {
    const updates = this.subject === "update", isNext = slot.name.value === next;
    const tone = slot.truth ? "wait" : tones[slot.state];
    const card = block("pod-card " + (slot.pod ? "t-" + tone : "vacant"),
      block("pod-name", make("b", {}, slot.name.value), updates ? "" : this.badge(slot.name)),
      block("pod-status", this.words(slot.status) + (slot.truth ? ` (${this.say(slot.truth)})` : "")),
      ...updates ? [this.drawRevision(slot, lineup)] : ["pvc", "ip", "node"].map((name) => this.drawFact(slot, name)));
    if (slot.pod) stands(card, "pod", slot.pod);
    const note = (slot.arrow < 0 ? "← " : "") + this.words(slot.note) + (slot.arrow > 0 ? " →" : "");
    return block("pod-slot" + (isNext ? " is-next" : ""), card,
      block("pod-note", isNext ? make("b", {}, this.label("next")) : "", " ", make("span", {}, note)));
  }

  /** @type {(slot: object, lineup: object) => HTMLElement} */
  drawRevision(slot, lineup) {
    const revision = lineup.revisions?.find(({ number }) => number === slot.revision);
    if (!revision) return block("pod-revision");
    const look = "pod-revision revision-" + revision.number % revisionColours;
    return block(look, make("b", {}, revision.letter), revision.text);
  }

  /** @type {(slot: object, name: "pvc" | "ip" | "node") => HTMLElement} */
  drawFact(slot, name) {
    const fact = slot[name];
    const was = make("small", {}, fact.was ? `${this.label("was")} ${fact.was}` : "");
    return block("pod-fact of-" + name, make("small", {}, this.label(name)), block("", fact.value ?? "–"),
      this.badge(fact), was);
  }

  /** @param {Fact} fact */
  badge({ change }) { return change ? block("fact-badge " + change, this.label(change)) : ""; }
}

for (const subject of ["ordering", "update"]) addClusterDiagram(subject, (...args) => new Lineups(subject, ...args));
