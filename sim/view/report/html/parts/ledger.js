// The data of one database at an instant: which writes each log has. See filmLedger in film_ledger.go.
class Ledger {
  constructor({ writes, logs, parted, authors: leaders = [] }, clients) {
    let landed = 0;
    const after = (ms) => ms < 0 ? Infinity : landed + ms * 1e3;
    this.parted = parted;
    this.leaders = leaders;
    this.writes = writes.map(([step, confirmed, lost, client, log, author, key], n) => {
      landed += step * 1e3;
      return { n, at: landed, confirmed: after(confirmed), lost: after(lost), client, log, author, key, ledger: this };
    });
    const writers = [...new Set(this.writes.map((w) => clients[w.client]))];
    this.pauses = writers.flatMap((client) => client?.failing.map(([from]) => from) ?? []).sort((a, b) => a - b);
    this.logs = logs.map((log) => {
      let at = 0;
      const changes = log.changes.map(([step, first, count]) => ({ at: at += step * 1e3, first, count }));
      return { cluster: "", ...log, changes, ledger: this, done: 0, since: new Float64Array(writes.length).fill(Infinity) };
    });
  }

  // go moves to an instant. Then since says for each write when a log has got it, and life is its latest member.
  go(at) {
    this.landed = last(this.writes, at) + 1;
    for (const log of this.logs) {
      const end = last(log.changes, at) + 1;
      if (end < log.done) log.since.fill(Infinity);
      for (const change of log.changes.slice(end < log.done ? 0 : log.done, end)) {
        log.since.fill(change.count > 0 ? change.at : Infinity, change.first, change.first + Math.abs(change.count));
      }
      log.done = end;
      log.life = log.used[last(log.used, at)];
      log.runs = Boolean(log.life) && !(log.life.until <= at);
    }
  }

  // due returns the writes that a log should have by now. If the data is in parts, those are the writes to the keys of which it has any.
  due(log) {
    const all = this.writes.slice(0, this.landed), keys = this.parted && new Set(all.filter((w) => holds(log, w)).map((w) => w.key));
    return keys ? all.filter((w) => keys.has(w.key)) : all;
  }

  /**
   * latest returns the writes that fit into a grid which scrolls by rows. They are the same for all logs.
   * @param {number} rows
   * @param {number} columns
   */
  latest(rows, columns) {
    return this.writes.slice(Math.max(Math.ceil(this.landed / columns) - rows, 0) * columns, this.landed);
  }

  // source returns the log from which another one gets a write: the one that takes the writes now, or else any that runs.
  source(write, to, at) {
    const leads = this.logs[this.writes[last(this.writes, at)]?.log];
    return [this.logs[write.log], leads, ...this.logs].find((log) => log?.runs && log !== to && holds(log, write));
  }
}

const holds = (log, write) => log.since[write.n] < Infinity;
