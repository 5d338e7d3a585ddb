// What the Messages view says where it draws no arrow: of empty replies, of a silence, and of an addon with sockets.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { pastOf } from '../../../src/analysis/nodes/cuts.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportShiviz } from '../../../src/interchange/shiviz.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions, launcherKey } from '../../../src/layout/diagram/diagram.ts';
import { orderOf } from '../../../src/layout/diagram/orderOf.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { describeNoFindings, missingFromAnalysis } from '../../../src/report/missing.ts';
import { allTime } from '../../../src/viewmodel/statistics/laneTimes.ts';
import { listArrowEnds, quoteLine } from '../../support/arrowEnds.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, root } from '../support/runs.ts';

const traceOf = async (program: string): Promise<Trace> =>
  loadTrace((await record(['--level=full', `nodes/${program}`], { node: process.execPath })).trace).trace;

it('a reply is hidden if it is always empty, is the only answer to its request, and changes no state', async () => {
  const trace = await traceOf('emptyReplies.mjs');
  const { names, silence } = arrangeTrace(trace, defaultDiagramOptions).diagram;
  const hidden = names.filter(({ isAcknowledgement, isHidden }) => isAcknowledgement && isHidden);
  expect(hidden.map(({ text, count }) => `${count} ${text.replace(/^\w+ for (POST )?/, '')}`)).toEqual([
    '2 /none',
    '2 /noContent',
    '2 /chunked',
    '2 /object',
    '1 /plain',
    '1 Beat',
  ]);
  const asked = arrangeTrace(trace, { ...defaultDiagramOptions, toggled: hidden.map(({ key }) => key) }).diagram.names;
  expect([asked.filter(({ isReply, isHidden }) => isReply && isHidden), silence]).toEqual([[], undefined]);
});

describe('a ring that has dropped its token', () => {
  let trace: Trace;
  beforeAll(async () => {
    trace = await traceOf('droppedToken.mjs');
  });

  it('says that it is silent, and where each node waits', () => {
    const { silence } = arrangeTrace(trace, { ...defaultDiagramOptions, toggled: [launcherKey] }).diagram;
    expect(silence?.waits.map(({ location, isBlocked }) => !isBlocked && quoteLine(location).slice(18, 39))).toEqual([
      'await sleep(1100 + 2 ',
      'for await (const line',
      'for await (const line',
    ]);
    expect(trace.threads.map(({ busySinceNs }) => busySinceNs)).toEqual([undefined, undefined, undefined]);
  });

  it('opens the function that has received the token, and no wait of the code that has opened its socket', () => {
    const heads = listArrowEnds(trace).filter((end) => end.includes('received token'));
    expect(heads.map((end) => end.split('.mjs: ').at(-1))).toEqual(Array(2).fill('async function passTokens(socket) {'));
  });

  it('has a log for ShiViz in which each clock follows from the previous event of its host, and from one other event', () => {
    const lines = [...exportShiviz(trace, allTime)].slice(1).map((entry) => /^(\S+) (.*)\n(.*)/.exec(entry)!);
    const events = lines.map(([, host, clock, text]) => ({ host, text, clock: JSON.parse(clock) as Record<string, number> }));
    const unexplained = events.filter(({ host, clock, text }, at) => {
      const previous = events.slice(0, at).findLast((each) => each.host === host)?.clock ?? {};
      const follows = (other: Record<string, number>): boolean =>
        Object.keys(clock).every((key) => clock[key] === Math.max(previous[key] ?? 0, other[key] ?? 0) + Number(key === host));
      return !follows({}) && !(text.includes(' from ') && events.slice(0, at).some((each) => follows(each.clock)));
    });
    const starts = events.filter(({ text }) => text.startsWith('start from'));
    expect([unexplained, starts.length]).toEqual([[], 2]);
  });
});

describe.runIf(process.platform === 'linux')('a copy of the native addon', () => {
  let lastFile: string;

  /** The addon of the tracer, which is loaded and never called. */
  async function recordWith(change: (binary: string) => string): Promise<Trace> {
    const addon = join(makeFolder(), 'queue.node');
    writeFileSync(addon, change(readFileSync(join(root, `dist/native/mapping-linux-${process.arch}.node`), 'latin1')), 'latin1');
    const source = `const { Worker, parentPort } = require('node:worker_threads');
      if (parentPort) parentPort.postMessage({ type: 'hello' });
      else {
        process.dlopen({ exports: {} }, ${JSON.stringify(addon)});
        new Worker(__filename).on('message', () => {}).postMessage({ type: 'hello' });
      }`;
    lastFile = (await recordSource('app.cjs', source, ['--level=full'])).trace;
    return loadTrace(lastFile).trace;
  }

  async function verdictsOf(trace: Trace) {
    const arrangement = arrangeTrace(trace, defaultDiagramOptions);
    const { graph } = arrangement;
    const sends = [...graph.messages.send].filter((point) => graph.points.kind[point] === pointCode.send);
    const { concurrent, unknown = 0 } = orderOf(arrangement, sends[0], pastOf(graph, [sends[0]])).counts;
    const source = sourceOfTrace(trace);
    return {
      missing: missingFromAnalysis(trace, null, []),
      warnings: (await source.diagram(defaultDiagramOptions)).warnings.length,
      noFindings: describeNoFindings(trace).replace(/\d+/, 'N'),
      order: [concurrent > 0, unknown > 0],
      pair: (await source.order({ kind: 'message', index: 0 }, { kind: 'message', index: 1 }))?.verdict,
    };
  }

  it('that imports socket() may have sent messages, so no order is known', async () => {
    expect(await verdictsOf(await recordWith((binary) => binary.replace('\0munmap\0', '\0socket\0')))).toEqual({
      missing: ['Messages may be missing: the addon queue.node can open sockets of its own, which are not recorded.'],
      warnings: 1,
      noFindings: 'No problems found in what was recorded',
      order: [false, true],
      pair: 'No order is known',
    });
    const { stdout: info } = await runCliHere(root, 'info', lastFile);
    expect(info).toContain('Messages may be missing: the addon queue.node');
  });

  it('without sockets changes nothing', async () => {
    expect(await verdictsOf(await recordWith((binary) => binary))).toEqual({
      missing: [],
      warnings: 0,
      noFindings: 'No problems found',
      order: [true, false],
      pair: 'Neither happened before the other',
    });
  });
});
