// The partition of a rolling update, as a line between the pods.
// Where the run can be changed it is a slider, which sends the event "partition" with {set, partition}.

/** @type {Record<string, Words>} */
const partitionHints = {
  movable: {
    en: "Drag the line to set the partition. With the keyboard, move it with ← and →, then press Enter.",
    zh: "拖动这条线来设置 partition。也可以用 ← 和 → 移动它，再按 Enter。",
  },
  fixed: {
    en: "This page is a recording. To move the partition, open the scenario with sim tui and press “(” or “)”.",
    zh: "本页是一段录像。要移动 partition，请用 sim tui 打开场景，再按“(”或“)”。",
  },
};

class PartitionLine {
  /**
   * @param {HTMLElement} track The element that the slots fill.
   * @param {boolean} movable
   * @param {(name: string) => string} label
   */
  constructor(track, movable, label) {
    Object.assign(this, { track, label, lineup: null });
    /** @type {?number} The place to which the user has moved the line, until that is applied. */
    this.moved = null;
    this.handle = make("b");
    this.sides = [make("span", {}, "← " + label("below")), make("span", {}, label("above") + " →")];
    this.element = block("partition-line", block("partition-label", this.sides[0], this.handle, this.sides[1]));
    this.hint = block("partition-hint", worded(partitionHints[movable ? "movable" : "fixed"]));
    track.append(this.element);
    if (movable) this.listen();
  }

  /** @param {object} lineup See filmLineup. */
  set(lineup) {
    this.lineup = lineup;
    this.element.hidden = this.hint.hidden = lineup.line < 0;
    this.move(this.moved);
  }

  /** @param {?number} to A place among the stops. With null the line returns to the real partition. */
  move(to) {
    const { stops, line, partition, name } = this.lineup, end = stops.length - 1;
    this.moved = to === null ? null : Math.min(Math.max(to, 0), end);
    const place = this.moved ?? line, value = stops[this.moved] ?? partition;
    this.element.style.setProperty("--part", place / (end || 1));
    this.element.classList.toggle("moved", value !== partition);
    this.handle.textContent = `${this.label("partition")} ${value}`;
    this.sides[0].hidden = place === 0;
    this.sides[1].hidden = place === end;
    if (!this.element.role) return;
    Object.assign(this.element, {
      ariaLabel: `${name}: ${this.label("partition")}`,
      ariaValueNow: value, ariaValueMin: stops[0], ariaValueMax: Math.max(stops[end], value),
    });
  }

  apply() {
    const { stops, partition, name } = this.lineup, wanted = stops[this.moved] ?? partition;
    this.move(null);
    if (wanted === partition) return;
    const detail = { set: name, partition: wanted };
    this.element.dispatchEvent(new CustomEvent("partition", { bubbles: true, detail }));
  }

  listen() {
    let grabbedAt = 0;
    Object.assign(this.element, {
      role: "slider",
      tabIndex: 0,
      onpointerdown: (e) => {
        grabbedAt = e.clientX;
        if (!e.button) this.element.setPointerCapture(e.pointerId);
      },
      onpointermove: (e) => {
        if (!this.element.hasPointerCapture(e.pointerId)) return;
        const { line, stops } = this.lineup;
        this.move(line + Math.round((e.clientX - grabbedAt) / this.track.clientWidth * (stops.length - 1)));
      },
      onpointerup: () => this.apply(),
      onpointercancel: () => this.move(null),
      onblur: () => this.move(null),
      onkeydown: (e) => this.press(e),
    });
  }

  /** @param {KeyboardEvent} e */
  press(e) {
    const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -Infinity, End: Infinity }[e.key];
    if (e.ctrlKey || e.metaKey || e.altKey) return;
    if (by) this.move((this.moved ?? this.lineup.line) + by);
    else if (e.key === "Enter") this.apply();
    else if (e.key === "Escape") this.move(null);
    else return;
    e.preventDefault();
    e.stopPropagation();
  }
}
