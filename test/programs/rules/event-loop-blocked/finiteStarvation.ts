// A loop of rejected promises gives up, and the timer that it waited for has had no turn.
let isUp = false;
const timer = setTimeout(() => (isUp = true), 50);

async function call(): Promise<void> {
  if (!isUp) throw new Error(Math.max(...new Array(20_000).fill(0)).toString());
}

async function retry(): Promise<void> {
  for (const endMs = Date.now() + 1200; Date.now() < endMs; ) {
    await call().catch(() => {}); // finds: event-loop-blocked: retry kept timers and I/O from running for …
  }
  clearTimeout(timer);
}

void retry();
