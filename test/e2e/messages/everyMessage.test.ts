// The law of the Messages view: each message that a program has sent is drawn, folded or counted as hidden, on every transport.

import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { fateCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { generatePairs, judgeTraffic, type Pair, seedsForAll } from '../../support/generatedTraffic.ts';
import { seed } from '../../support/seed.ts';
import { byEffort } from '../../support/thorough.ts';
import { record, recordSource } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

async function expectEveryMessage(pairs: readonly Pair[]): Promise<void> {
  const folder = realpathSync(makeFolder());
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(pairs));
  const { trace, code, stderr } = await record(['--level=full', 'nodes/traffic/main.mjs', folder], { node: process.execPath });
  const { problems, sent } = judgeTraffic(loadTrace(trace).trace, pairs, folder);
  expect({ problems, code, stderr }).toEqual({ problems: [], code: 0, stderr: '' });
  expect(sent).toBeGreaterThan(0);
}

const seeds = Array.from({ length: seedsForAll * byEffort(1, 20) }, (_, at) => seed + at);
it.each(seeds)('no message is missing if only one side sends, or a node is killed with open connections: seed %i', async (each) =>
  expectEveryMessage(await generatePairs(each)),
);

it.each([
  { diesAfter: 4, bursts: [[2], [2], [0], [2], [1], [0], [0]], isNamed: false, pauseMs: 0 },
  { diesAfter: 6, bursts: [[1], [2, 0], [0, 0], [1, 1, 0]], isNamed: true, pauseMs: 10 },
])('no message is missing if a handler of postMessageToThread kills the process', ({ diesAfter, bursts, ...options }) => {
  const host = { bursts: [], answers: false, diesAfter };
  const guest = { bursts, answers: false, diesAfter: 0 };
  return expectEveryMessage([{ transport: 'workerMessage', hasWorker: true, host, guest, ...options }]);
});

it('a request of HTTP/2 arrives in the trace if the server reads it after its client is gone', async () => {
  const { trace: file, stdout } = await record(['--level=full', 'nodes/resetHttp2.mjs'], { node: process.execPath });
  const { messages, strings } = loadTrace(file).trace;
  const arrived = Array.from(messages.route).filter((route, row) => route !== 0 && messages.receive[row] >= 0);
  expect(arrived.map((route) => `${strings[route].split(' ')[1]}\n`).join('')).toBe(stdout);
});

it('a message to a worker that has ended is lost, although Node.js hands it to no port', async () => {
  const source = `const worker = new (require('node:worker_threads').Worker)('', { eval: true });
    worker.on('exit', () => worker.postMessage({ type: 'late' }));`;
  const { messages, names } = graphOf(loadTrace((await recordSource('late.cjs', source, ['--level=full'])).trace).trace);
  expect(Array.from(messages.name, (name, at) => [names[name].text, messages.fate[at]])).toEqual([['late', fateCode.lost]]);
});
