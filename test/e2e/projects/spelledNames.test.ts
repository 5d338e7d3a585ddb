// The tracer finds the names of messages in each kind of module, and keeps the program's input out of the trace.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../support/record.ts';
import { writeProject } from './project.ts';

it('a message has the name that a module spells, and otherwise that of its sender', async () => {
  const cwd = writeProject({
    'node_modules/kinds/index.js': "module.exports = 'ofPackage';",
    'late.mjs': "export default 'ofLateImport';",
    'app.mjs': `import { Worker } from 'node:worker_threads';
      import kind from 'kinds';
      const { port1, port2 } = new MessageChannel();
      port2.on('message', ({ isLast }) => isLast && port2.close());
      function logIn(secret) { port1.postMessage({ command: 'AUTH ' + secret, [secret]: 1 }); }
      logIn(process.env.INPUT);
      port1.postMessage({ type: kind });
      port1.postMessage({ type: (await import('./late.mjs')).default, isLast: true });
      new Worker("require('node:worker_threads').parentPort.postMessage({ type: 'ofEval' })", { eval: true }).on('message', () => {});`,
  });
  const { trace } = await record(['app.mjs'], { node: process.execPath, cwd, env: { ...process.env, INPUT: 'swordfish' } });
  const { messages, strings } = loadTrace(trace).trace;
  expect(Array.from(messages.name, (name) => strings[name])).toEqual(
    expect.arrayContaining(['logIn', 'ofPackage', 'ofLateImport', 'ofEval']),
  );
  expect(readFileSync(trace, 'latin1')).not.toContain('swordfish');
});

it('a callback reads no source and no source map, so they can be gone once they are loaded', async () => {
  const map = { version: 3, sources: ['original.ts'], names: [], mappings: 'AAAA;AACA;AACA' };
  const cwd = writeProject({
    'node_modules/kinds/index.js': `module.exports = 'ofLargePackage';${' '.repeat(20_000)}`,
    'bundle.cjs.map': JSON.stringify(map),
    'bundle.cjs': `module.exports = Object.freeze(async (port, type) => { await 0;
      port.postMessage({ type });
      port.postMessage(1); });${' '.repeat(70_000)}
      //# sourceMappingURL=bundle.cjs.map`,
    'app.cjs': `const [send, kind] = [require('./bundle.cjs'), require('kinds')];
      for (const file of [require.resolve('kinds'), 'bundle.cjs.map']) require('node:fs').writeFileSync(file, '');
      const { port1, port2 } = new MessageChannel();
      port2.on('message', (value) => value === 1 && port2.close());
      setImmediate(send, port1, kind);`,
  });
  const { messages, strings } = loadTrace((await record(['app.cjs'], { node: process.execPath, cwd })).trace).trace;
  expect(Array.from(messages.name, (name) => strings[name])).toEqual(['ofLargePackage', 'original.ts:3']);
});
