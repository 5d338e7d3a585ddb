// What the views and the commands make of the states and the data that a plain run has recorded.

import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { findLikelyValues } from '../../../src/analysis/nodes/likelyValues.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { reportRun } from '../../../src/cli/summary/runReport.ts';
import { parseOptions } from '../../../src/host/options/parseOptions.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { optionsFor } from '../../../src/model/trace/likelyValues.ts';
import { describePoint } from '../../../src/viewmodel/diagram/describePoint.ts';
import { stateNotesOf } from '../../../src/viewmodel/diagram/stateNotes.ts';
import { bandsOf } from '../../e2e/support/bands.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { programFiles, storedRun, traceOfRun } from '../../support/storedRuns.ts';

const filesOf = (...names: readonly string[]) => programFiles('nodes/spelled', ...names);

it('the side pane lists the changes of each field of a band, and not its first value', async () => {
  const trace = await traceOfRun({ files: filesOf('shop.cjs'), args: ['shop.cjs', 'linked'] });
  const { stateChanges } = stateNotesOf(trace, arrangeTrace(trace, defaultDiagramOptions));
  const ofOneNode = ['cold → warm', 'sortOrder asc → desc'];
  expect(stateChanges.map(({ from, to }) => `${from} → ${to}`)).toEqual([...ofOneNode, ...ofOneNode]);
});

it('a band changes no result of diff', async () => {
  const runWith = (SWITCH: string) => storedRun({ files: filesOf('switched.cjs'), args: ['switched.cjs'], env: { SWITCH } });
  const paths = [await runWith('changed'), await runWith('')];
  expect(paths.map((path) => bandsOf(loadTrace(path).trace, 'mode')[0])).toEqual(['idle busy', 'idle done']);
  const { code, stdout } = await runCliHere(process.cwd(), 'diff', '--json', ...paths);
  expect([code, /\b(?:busy|done)\b/.test(stdout)]).toEqual([0, false]);
});

it('the small numbers and the flags of messages are offered, with the band and the number that the nodes keep too', async () => {
  const files = { ...filesOf('peers.ts', 'constants.mjs', 'shared.mjs'), 'package.json': '{ "type": "module" }' };
  const offered = findLikelyValues(await traceOfRun({ files, args: ['peers.ts', 'variable', 'data'] }));
  expect(offered.map(({ name }) => name)).toEqual(['count', 'isSure', 'x', 'count', 'isUp']);
  expect(optionsFor(offered.filter(({ isLikely }) => isLikely)).join(' ')).toBe('--message-fields count,isSure --node-state x,count');
});

it('the report leads to the numbers in text messages', async () => {
  const trace = await storedRun({ files: filesOf('ring.cjs'), args: ['ring.cjs'] });
  const report = new PassThrough({ encoding: 'utf8' });
  reportRun({ trace, stillRunning: [], failure: null }, null, false, report as never, parseOptions(['ring.cjs'], {}, true));
  expect(report.read()).toMatch(/Values +trace-concurrency run --message-fields .?number1,number2.?\s/);
});

it('a receive changes the state that its handler sets, and not the one that a timer sets later', async () => {
  const source = `const { isMainThread, parentPort, Worker } = require('node:worker_threads');
let state = 'WANTED';
if (isMainThread) {
  const worker = new Worker(__filename).once('message', () => worker.postMessage({ type: 'REPLY' }));
} else {
  parentPort.postMessage({ type: 'REQUEST' });
  parentPort.once('message', () => {
    state = 'HELD';
    setTimeout(() => { state = 'RELEASED'; }, 50);
  });
}`;
  const trace = await traceOfRun({ files: { 'lock.cjs': source }, args: ['--node-state', 'state', 'lock.cjs'] });
  const arrangement = arrangeTrace(trace, defaultDiagramOptions);
  const receive = arrangement.graph.points.kind.lastIndexOf(pointCode.receive);
  expect(describePoint(new TraceIndex(trace), arrangement, [receive]).sentences).toContain('Its state changed: state WANTED → HELD.');
});
