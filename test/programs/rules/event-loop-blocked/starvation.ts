// A loop of microtasks waits for a timer, which therefore never runs.
let isReady = false;
setTimeout(() => (isReady = true), 1);

async function waitUntilReady(): Promise<void> {
  console.log('stop me');
  while (!isReady) await Math.max(...new Array(20_000).fill(0)); // finds: event-loop-blocked: waitUntilReady kept timers and I/O from running for …
}

void waitUntilReady();
