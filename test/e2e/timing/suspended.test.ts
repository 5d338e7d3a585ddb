// A process that is stopped in a callback.

import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { timeByState } from '../../../src/analysis/account/threadStates.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { realThresholds } from '../../support/anySpeed.ts';
import { factsIn } from '../support/factsIn.ts';
import { waitUntil } from '../support/flightServer.ts';
import { recordSource } from '../support/record.ts';

const stopMs = 400;
const source = `console.log(process.pid);
const heartbeat = setInterval(() => {}, 10);
setTimeout(() => {
  process.kill(process.pid, 'SIGSTOP');
  setTimeout(() => clearInterval(heartbeat), 150);
}, 20);`;

const untilStopped = (pid: number) => waitUntil(() => readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') T '));

async function continueLater(pid: number): Promise<void> {
  await untilStopped(pid);
  setTimeout(() => process.kill(pid, 'SIGCONT'), stopMs);
}

it.runIf(process.platform === 'linux').each(['full', 'watch'])(
  'a stop is no stall, and starts no closer look, at level %s',
  async (level) => {
    const ending = await recordSource('app.cjs', source, ['--level', level], {
      thresholds: realThresholds,
      onOutput: (pid) => void continueLater(Number(pid)),
    });
    const { trace } = loadTrace(ending.trace);
    expect([ending.code, collectFindings(trace), trace.spans.kind.includes(spanCode.look)]).toEqual([0, [], false]);
    expect(timeByState(trace, 0, 0, Infinity).stopped).toBeGreaterThan(0);
  },
);

it.runIf(process.platform === 'linux')(
  'the launcher sees a stop that the tracer does not, because the program handles SIGCONT',
  async () => {
    const program = `process.once('SIGCONT', () => clearInterval(timer)); const timer = setInterval(() => {}, 1000);
console.log(process.pid); process.kill(process.pid, 'SIGSTOP');`;
    const { promise, resolve } = Promise.withResolvers<string>();
    const ending = recordSource('app.cjs', program, [], { onOutput: resolve });
    const pid = Number(await promise);
    await untilStopped(pid);
    const files = readdirSync(`/proc/${pid}/fd`).map((file) => readlinkSync(`/proc/${pid}/fd/${file}`));
    const folder = dirname(files.find((file) => file.endsWith('.segment'))!);
    // A live trace ends with the last record of the program, so this asks the records of the launcher.
    await waitUntil(() => factsIn(folder).has('processStopped'));
    process.kill(pid, 'SIGCONT');
    expect(loadTrace((await ending).trace).trace.spans.kind).toContain(spanCode.stopped);
  },
);
