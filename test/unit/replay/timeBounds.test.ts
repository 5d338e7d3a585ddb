// Times that were not measured: which ones they are, and that nothing is concluded from them.

import { describe, expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { transportCode } from '../../../src/model/codes.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { eventKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { plainText } from '../../../src/viewmodel/labels.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const ms = 1e6;
const nothing = { strings: 0, sites: 0, shared: 0, series: 0, tasks: 0, task: 0, promises: 0, asyncId: 0, endpoints: 0 };

/** A worker starts at 2 ms, computes until 60 ms, and is ended within `postMessage`. Its reply arrives at 61 ms. */
function lastReply(announcement: 'timed' | 'untimed', end: 'terminated' | 'killed' = 'terminated'): Trace {
  const isTimed = announcement === 'timed';
  const main = segmentOf({}, (records) => {
    records.string('MESSAGEPORT');
    records.asyncInit(1 * ms, 5, 1, 0);
    records.spawnThread(1 * ms, 1, 'worker');
    records.endpoint(transportCode.worker, '1p');
    records.turnEnd(1.5 * ms);
    records.asyncBefore(61 * ms, 5);
    records.receive(61 * ms, 1, 0, []);
    records.asyncAfter(70 * ms, 5);
    if (end === 'terminated') records.end(70 * ms, 0, 0);
  });
  const worker = segmentOf({ threadId: 1, startNs: 2 * ms }, (records) => {
    const { code, fields } = observationTypes.messageAhead;
    records.endpoint(transportCode.worker, '1c');
    records.observation((isTimed ? 60 : 2) * ms, code, 0, fields.encode({ endpoint: 1, isTimed }));
    if (end === 'killed') return;
    records.checkpoint(63 * ms, { records: 3, lost: 0, ...nothing });
    records.end(63 * ms, 1, 0);
  });
  return replay(testManifest, [main, worker]);
}

const boundsOf = ({ timeBounds, events }: Trace): readonly string[] =>
  Array.from(timeBounds ?? [], ([event, bound]) => `${eventKinds[events.kind[event]]} ${bound}`);

async function factsOfMessage(trace: Trace): Promise<Record<string, string>> {
  const { facts } = (await sourceOfTrace(trace).detail({ kind: 'message', index: 0 }))!;
  return Object.fromEntries(facts.map(({ name, value }) => [name, plainText(value)]));
}

const msOfMessageSteps = (trace: Trace): number =>
  [...criticalPath(trace)].reduce((sum, { what, startNs, endNs }) => sum + (what === 'message' ? endNs - startNs : 0), 0) / ms;

describe('the send of a worker that was ended within postMessage', () => {
  it('has a latency if its announcement was timed', async () => {
    const trace = lastReply('timed');
    expect(boundsOf(trace)).toEqual(['exit latest']);
    expect((await factsOfMessage(trace)).latency).toMatch(/^1(\.0+)? ms$/);
    expect(msOfMessageSteps(trace)).toBe(1);
  });

  it('is matched although its whole process was killed', () => {
    const { messages, events } = lastReply('timed', 'killed');
    expect([messages.count, events.timeNs.at(messages.send[0])]).toEqual([1, 60 * ms]);
  });

  it('is a bound in an older trace, in the details and in NDJSON', async () => {
    const trace = lastReply('untimed');
    const facts = await factsOfMessage(trace);
    expect(facts.sent).toContain('ms or later by');
    expect(facts.latency).toMatch(/^not measured, at most 59/);
    const lines = Array.from(exportNdjson(trace), (line) => JSON.parse(line)).filter(({ timeBound }) => timeBound !== undefined);
    expect(lines.map(({ kind, timeBound }) => `${kind} ${timeBound}`)).toEqual(['send earliest', 'exit latest']);
  });

  it('is no step of the critical path and no sample of the statistics, if it is a bound', async () => {
    const trace = lastReply('untimed');
    expect(msOfMessageSteps(trace)).toBe(0);
    expect((await sourceOfTrace(trace).statistics(null)).messageLatency.count).toBe(0);
  });
});

describe('other times', () => {
  it('the exit of a killed thread is a bound, and that of a finished one is not', () => {
    expect(boundsOf(traceFromText('A: spawn(B)   join(B)\nB:          b'))).toEqual(['exit latest']);
    expect(boundsOf(traceFromText('A: spawn(B)           join(B)\nB:          b  exit'))).toEqual([]);
  });

  it('a message of a ShiViz log has no latency', async () => {
    const timed = lastReply('timed');
    const trace: Trace = { ...timed, header: { ...timed.header, imported: { format: 'shiviz', file: 'a.log', notes: [] } } };
    expect(await factsOfMessage(trace)).not.toHaveProperty('latency');
    expect((await sourceOfTrace(trace).statistics(null)).messageLatency.count).toBe(0);
  });

  it('the send of a refused connection is a bound', () => {
    const client = segmentOf({}, (records) => {
      records.endpoint(transportCode.tcp, '>127.0.0.1:80');
      records.send(5, 1, 0, []);
    });
    expect(boundsOf(replay(testManifest, [client]))).toEqual(['send latest']);
  });
});
