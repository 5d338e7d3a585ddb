// The names of messages in a simulated cluster, to which its faults are tied.

import { expect, it } from 'vitest';
import type { Fault } from '../../../src/model/schedule/faults.ts';
import { printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { writeProject } from './project.ts';

const files = {
  'node_modules/kinds/index.js': "module.exports = 'ofPackage';",
  'late.mjs': "export default 'ofLateImport';",
  'app.mjs': `import { createSocket } from 'node:dgram';
    import kind from 'kinds';
    const socket = createSocket('udp4').on('message', (bytes) => console.log(JSON.parse(bytes).type));
    const send = (type) => socket.send(JSON.stringify({ type }), 7001, '127.0.0.1');
    await new Promise((resolve) => socket.bind(7001, '127.0.0.1', resolve));
    send(process.env.INPUT);
    send(kind);
    send((await import('./late.mjs')).default);
    setTimeout(() => socket.close(), 1000);`,
};

/** The input is a word of the tracer's and the scheduler's own code, which must not count. A followed state needs the tracer. */
function simulate(faults: readonly Fault[], fields = {}) {
  const options = { cwd: writeProject(files), environment: { INPUT: 'contract' }, checks: { fields } };
  return withSession(['app.mjs'], options, (session) => session.run({ seed: 0, faults }, usualRules));
}

it.each([{}, { stateFields: ['role'] }])('data names no message, with or without the tracer: %j', async (fields) => {
  const sends = [...(await simulate([], fields)).events.keys()].filter((event) => event.startsWith('send '));
  expect(sends.sort()).toEqual(['send app.mjs:4', 'send ofLateImport', 'send ofPackage']);
});

it('a fault that an earlier release has tied to a name from data still hits its message', async () => {
  const result = await simulate([{ kind: 'lose', when: { event: 'send contract', nth: 1 }, ms: 0 }]);
  expect(printedBy(result).trim().split('\n').sort()).toEqual(['ofLateImport', 'ofPackage']);
});
