// A process that is stopped in a callback, or while it waits for a timer.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { timeByState } from '../../src/analysis/account/threadStates.ts';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../src/model/codes.ts';
import { waitUntil } from './support/flightServer.ts';
import { recordSource } from './support/record.ts';

const stopMs = 400;
const source = `console.log(process.pid);
const heartbeat = setInterval(() => {}, 10);
setTimeout(() => {
  process.kill(process.pid, 'SIGSTOP');
  setTimeout(() => clearInterval(heartbeat), 150);
}, 20);`;

async function continueLater(pid: number): Promise<void> {
  await waitUntil(() => readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') T '));
  setTimeout(() => process.kill(pid, 'SIGCONT'), stopMs);
}

it.runIf(process.platform === 'linux').each(['full', 'watch'])(
  'a stop is no stall, and starts no closer look, at level %s',
  async (level) => {
    const ending = await recordSource('app.cjs', source, ['--level', level], { onOutput: (pid) => void continueLater(Number(pid)) });
    const { trace } = loadTrace(ending.trace);
    expect([ending.code, collectFindings(trace), trace.spans.kind.includes(spanCode.look)]).toEqual([0, [], false]);
    expect(timeByState(trace, 0, 0, Infinity).stopped).toBeGreaterThan(0);
  },
);
