// Times as people read them. Instants are in microseconds.
const second = 1e6, minute = 60 * second, hour = 60 * minute;
const clamp = (n, least, most) => Math.min(Math.max(n, least), most);
const percent = (part, whole) => (100 * part) / whole + "%";

// dial returns "12:05", or with hours "2:29:58".
function dial(at, hours) {
  const s = Math.floor(at / second), two = (n) => String(n).padStart(2, "0");
  return (hours ? Math.floor(s / 3600) + ":" + two(Math.floor(s / 60) % 60) : Math.floor(s / 60)) + ":" + two(s % 60);
}

// clock returns an instant of a run of some length, as words.Clock does.
const clock = (at, of = page.length) => of <= 10 * minute ? (Math.floor(at / 1e5) / 10).toFixed(1) + " s" : dial(at, of >= hour);

// precise returns an instant in the form of the clock, with decimals of a second.
function precise(at, digits = 3, of = page.length) {
  if (of <= 10 * minute) return (at / second).toFixed(digits) + " s";
  const unit = second / 10 ** digits, rounded = Math.round(at / unit) * unit;
  return dial(rounded, of >= hour) + ((rounded % second) / second).toFixed(digits).slice(1);
}

// exact returns a length of time to the millisecond.
const exact = (long) => precise(long, 3, long);

// roundStep returns a step that people count in, which divides a period into at most n parts.
function roundStep(long, n) {
  const raw = long / n, power = 10 ** Math.floor(Math.log10(raw));
  const onDial = page.length > 10 * minute && raw > 10 * second && [15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400].find((s) => s * second >= raw);
  return onDial ? onDial * second : [1, 2, 5, 10].map((f) => f * power).find((step) => step >= raw);
}
