// A short timeout fires late, because the callback of another one blocks the event loop.
setTimeout(() => {
  for (const end = performance.now() + 1000; performance.now() < end; ); // finds: event-loop-blocked: setTimeout blocked the event loop for …
}, 200);
setTimeout(() => {}, 300);
