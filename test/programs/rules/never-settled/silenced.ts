// A comment silences only its own rule and line.
async function intended() {
  // trace-concurrency-ignore deadlock, never-settled -- parked on purpose
  // Other comments may follow.
  await new Promise(() => {});
}

async function unintended() {
  // trace-concurrency-ignore deadlock
  await new Promise(() => {}); // finds: never-settled: unintended …
}

void Promise.all([intended(), unintended()]);
