// Preload script for the launcher. It notes its peak memory, and the CPU time that it uses after the program has ended.
let atEnd;
require('node:diagnostics_channel').subscribe('child_process', ({ process: child }) => {
  child.once('exit', () => {
    if (child.spawnfile === process.execPath) atEnd ??= process.cpuUsage();
  });
});
process.on('exit', () => {
  if (atEnd === undefined) return;
  const { user, system } = process.cpuUsage(atEnd);
  const usage = { reportSeconds: (user + system) / 1e6, launcherKiB: process.resourceUsage().maxRSS };
  require('node:fs').writeFileSync(`${process.env.OUTPUT}/launcher.json`, JSON.stringify(usage));
});
