// Whole searches in small programs: at which steps they aim, and how they name the two events that decide.

import { expect, it } from 'vitest';
import { findVariables } from '../../src/cli/explore/findVariables.ts';
import { aimDelays } from '../../src/explore/aims.ts';
import { planOf } from '../../src/explore/shrink.ts';
import { withScheduledCommand } from '../support/scheduledRuns.ts';
import { makeFolder } from '../unit/cli/commandLine.ts';

const imports = "const fs = require('node:fs'), net = require('node:net'), assert = require('node:assert');";
const harmless = Array.from({ length: 20 }, (_, at) => `setTimeout(() => fs.stat('file${at}', () => done++), ${at});`).join('\n');
const serve = (expected: string, clients: string): string => `let got = '';
  const server = net.createServer((socket) => socket.on('data', (data) => (got += data))).unref();
  const connect = () => net.connect(server.address().port, '127.0.0.1');
  server.listen(0, '127.0.0.1', () => { ${clients} });
  process.on('exit', () => assert.equal(got, '${expected}'));`;

it.each([
  ['variable', 'a field', "const state = {}; fs.access('.', () => { state.a = 1; });\nsetTimeout(() => assert(state.a), 50);"],
  [
    'variable',
    'an array',
    "const all = []; fs.access('.', () => setTimeout(() => all.push(1)));\nsetTimeout(() => assert(all.join()), 50);",
  ],
  [
    'socket',
    'a socket',
    serve('ab', "const c = connect();\nsetTimeout(fs.access, 30, '.', () => c.write('a'));\nsetTimeout(() => c.end('b'), 50);"),
  ],
  ['server', 'a server', serve('ab', "connect().end('a');\nsetTimeout(() => connect().end('b'), 50);")],
])('aims at the %s that two of many callbacks share: %s', async (kind, _, code) => {
  const cwd = makeFolder({ 'app.cjs': `${imports} let done = 0;\n${harmless}\n${code}` });
  await withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd }, async (command) => {
    const baseline = await command.run(planOf(0, []), false);
    expect(baseline.ended, baseline.output).toBe(0);
    const aims =
      kind === 'variable'
        ? aimDelays({ ...baseline, touches: await findVariables(command, baseline) }).slice(0, 1)
        : aimDelays(baseline).filter((_aim, at) => [1, 3, 5].includes(at));
    let output = '';
    for (const aim of aims) output ||= (await command.run(planOf(0, [aim]), false)).output;
    expect(output).toContain('AssertionError');
  });
});
