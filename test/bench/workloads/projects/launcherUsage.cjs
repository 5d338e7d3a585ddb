// Preload script for the launcher. It notes its peak memory, and the CPU time and wall time that it uses after the program has ended.
let atEnd;
require('node:diagnostics_channel').subscribe('child_process', ({ process: child }) => {
  child.once('exit', () => {
    if (child.spawnfile === process.execPath) atEnd ??= { cpu: process.cpuUsage(), ms: performance.now() };
  });
});
process.on('exit', () => {
  if (atEnd === undefined) return;
  const { user, system } = process.cpuUsage(atEnd.cpu);
  const waitSeconds = (performance.now() - atEnd.ms) / 1000;
  const usage = { reportSeconds: (user + system) / 1e6, waitSeconds, launcherKiB: process.resourceUsage().maxRSS };
  require('node:fs').writeFileSync(`${process.env.OUTPUT}/launcher.json`, JSON.stringify(usage));
});
