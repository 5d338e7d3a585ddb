// The timers of Node.js, captured at startup, because tests replace them with fake ones.

const { setTimeout: startTimer, clearTimeout: stopTimer, setImmediate: afterPoll } = globalThis;

/**
 * Returns a function that cancels it. After a long callback, timers run before the input that has arrived meanwhile, so this one lets the
 * event loop poll first.
 */
export function after(ms: number, callback: () => void): () => void {
  let isCanceled = false;
  const timer = startTimer(() => afterPoll(() => isCanceled || callback()), ms);
  return () => {
    isCanceled = true;
    stopTimer(timer);
  };
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => void after(ms, resolve));
}
