// No turn of the event loop follows the stall.
function crunch(): void {
  const start = process.cpuUsage();
  while (process.cpuUsage(start).user < 300_000) Math.sqrt(Math.random()); // finds: event-loop-blocked: crunch blocked the event loop for …
}

setTimeout(crunch, 20);
