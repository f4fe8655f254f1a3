// The ways of messages, and the walls that stop them. A box has its centre in x and y, and half its size in wide and high.
const within = (box, { x, y }) => Math.abs(x - box.x) < box.wide && Math.abs(y - box.y) < box.high;
const between = (a, b, part) => ({ x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part });

// arc returns a way that bends aside, so that it passes what lies between its ends. A way gives the point for each part from 0 to 1.
const arc = (from, to) => (part) => {
  const { x, y } = between(from, to, part), bend = 0.7 * part * (1 - part);
  return { x: x + Math.abs(to.y - from.y) * bend / 2, y: y - Math.abs(to.x - from.x) * bend };
};

// via returns the way from a client through its Service, if that is shown.
const via = (from, service, to) => (part) => !service ? between(from, to, part) : part < 0.4 ? between(from, service, part / 0.4) : between(service, to, (part - 0.4) / 0.6);

function around(boxes, margin) {
  const edge = (pick, axis, half, sign) => pick(...boxes.map((box) => box[axis] + sign * (box[half] + margin)));
  const [left, right, top, bottom] = [edge(Math.min, "x", "wide", -1), edge(Math.max, "x", "wide", 1), edge(Math.min, "y", "high", -1), edge(Math.max, "y", "high", 1)];
  return { x: (left + right) / 2, y: (top + bottom) / 2, wide: (right - left) / 2, high: (bottom - top) / 2 };
}

// Wall is a network fault. It surrounds its smaller side. If a member on neither side still reaches both, it stands only on the ways between them.
class Wall {
  // boxes has the things of a cluster by their kinds and names, and members those of its pods that have a log.
  // confined has the clients that are drawn within a zone.
  constructor({ sides, state, oneWay }, boxes, members, unit, confined) {
    Object.assign(this, { sides, oneWay, stops: state !== "degrade", boxes: [] });
    const inZone = (thing) => !thing.startsWith("client ") || confined.includes(thing);
    const inside = (side) => side.filter((thing) => boxes.has(thing) && inZone(thing)), size = (side) => inside(side).length || 0.5;
    const [small, large] = sides.map((side) => side.filter((thing) => boxes.has(thing))).sort((a, b) => size(a) - size(b));
    if (!small.length || !large.length) return; // such as the control plane, which is not drawn
    const [ours, theirs] = [small, large].map((side) => members.filter((pod) => side.includes(pod)));
    if (ours.length && theirs.length && members.some((pod) => !ours.includes(pod) && !theirs.includes(pod))) {
      const piece = (a, b) => ({ ...arc(a, b)(0.5), ...Math.abs(a.x - b.x) > Math.abs(a.y - b.y) ? { wide: 0, high: 1.6 * unit } : { wide: 1.6 * unit, high: 0 } });
      this.boxes = ours.flatMap((a) => theirs.filter((b) => a !== b).map((b) => piece(boxes.get(a), boxes.get(b))));
      return;
    }
    const each = (inside(small).length ? inside(small) : small).map((thing) => boxes.get(thing));
    const outer = each.filter((box) => !each.some((other) => other.high > box.high && within(other, box))), whole = around(outer, 0.2 * unit);
    const together = !inside(large).some((thing) => within(whole, boxes.get(thing)));
    this.boxes = together ? [whole] : outer.map((box) => around([box], 0.2 * unit));
  }

  blocks(from, to) {
    const [a, b] = this.sides;
    return this.stops && this.boxes.length > 0 && (a.includes(from) && b.includes(to) || !this.oneWay && a.includes(to) && b.includes(from));
  }

  // met returns the part of a way at which it meets the wall.
  met(way) {
    for (let part = 0.02; part < 1; part += 0.02) if (this.boxes.some((box) => within(box, way(part)) !== within(box, way(0)))) return part - 0.02;
    return 0.48;
  }
}
