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
