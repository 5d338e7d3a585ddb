// A short timeout fires late, because the callback of another one blocks the event loop.
setTimeout(() => {
  for (const start = process.cpuUsage(); process.cpuUsage(start).user < 1_000_000; ) for (let step = 0; step < 1e6; step++); // finds: event-loop-blocked: setTimeout blocked the event loop for …
}, 200);
setTimeout(() => {}, 300);
