// The second download. The first program is the slim one, unless the site has only one: see package slim of Go. It exits if a call needs more.

const whole = Object.assign(programOf(build.wholeName, build.wholeSize, tellOfWhole), {
  module: null,
  attempt: null,
  received: null, // a number while it is loading
  absent: false, // it is not stored, so it would be missing offline
});

function tellOfWhole(received) {
  whole.received = received;
  show();
}

// loadWhole resolves once new workers get the whole program. After a failure it tries again.
function loadWhole() {
  if (whole.attempt) return whole.attempt;
  tellOfWhole(0);
  whole.attempt = compile(whole).then(module => { whole.module = module; }, error => {
    whole.attempt = null;
    throw error;
  }).finally(() => tellOfWhole(null));
  return whole.attempt;
}
