// Requires a file after its start. The last argument says what blocks the event loop: that `file`, a `package`, or a `call` afterwards.
const { mkdirSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

const [, , folder, mode] = process.argv;
const loop = 'for (const start = process.cpuUsage(); process.cpuUsage(start).user < 300_000; ) for (let i = 0; i < 1e6; i++);';
mkdirSync(join(folder, 'node_modules/heavy'), { recursive: true });
writeFileSync(join(folder, 'node_modules/heavy/index.js'), mode === 'package' ? loop : '');
writeFileSync(join(folder, 'inner.cjs'), '');
writeFileSync(join(folder, 'outer.cjs'), `${mode === 'file' ? loop : ''} require('./inner.cjs'); require('heavy'); exports.compute = () => { ${loop} };`);

setTimeout(() => {
  const { compute } = require(join(folder, 'outer.cjs'));
  if (mode === 'call') compute();
  setTimeout(() => setTimeout(() => {}, 30), 30);
}, 30);
