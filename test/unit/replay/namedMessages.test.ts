// Several named messages in one write: their indexes in a live trace, their totals, and their names in sentences and comparisons.

import { expect, it } from 'vitest';
import { compareTraces } from '../../../src/analysis/diff/compareTraces.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, transports } from '../../../src/model/vocabulary.ts';
import { replay, type SegmentInput } from '../../../src/replay/replay.ts';
import { translateText } from '../../../src/text/translate.ts';
import { eventPhrases } from '../../../src/viewmodel/detail/history.ts';
import { messagePhrase } from '../../../src/viewmodel/detail/messageLabel.ts';
import { plainText } from '../../../src/viewmodel/labels.ts';
import { createTraffic } from '../../../src/viewmodel/run/traffic.ts';
import { LiveRun } from '../../support/liveRun.ts';
import { annotate } from '../../support/nodeRuns.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const tcp = codeOf(transports, 'tcp');
const manifest = { ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } };

/** One write, with ten bytes for each name. */
function sender(names: readonly string[]): SegmentInput {
  return segmentOf({}, (records) => {
    records.endpoint(tcp, '1.1.1.1:1>1.1.1.1:2');
    records.write(1000, 1, 0, 10 * names.length);
    for (const [at, name] of names.entries()) {
      records.string(name);
      if (name !== '')
        records.observation(1000, observationTypes.messageName.code, 0, [at + 1, at === names.length - 1 ? 0 : 10 * at + 10]);
    }
    records.end(1e6, 0, 0);
  });
}

/** The node `voter`, which reads pieces of these sizes from `offset` on. */
function receiver(sizes: readonly number[], threadId = 1, offset = 0): SegmentInput {
  const startNs = 2000 * threadId;
  return segmentOf({ threadId, name: 'voter', startNs }, (records) => {
    annotate(records, startNs, { step: 'name', node: 'voter', isThread: true });
    records.endpoint(tcp, '1.1.1.1:2>1.1.1.1:1');
    let start = offset;
    for (const size of sizes) {
      records.read(startNs + 1 + start, 1, start, size);
      start += size;
    }
    records.end(startNs + 1000, 0, 0);
  });
}

const traceOf = (names: readonly string[], sizes = [10 * names.length]): Trace => replay(manifest, [sender(names), receiver(sizes)]);
const namesOf = ({ messages, strings }: Trace): string[] => Array.from(messages.name, (name) => strings[name]);

it('they keep their indexes in a live trace, also when they are received', () => {
  const run = new LiveRun(testManifest);
  run.push(0, sender(['a', 'b', 'c']).frames);
  const snapshots = [run.copy(), run.copy()];
  run.push(1, receiver([20, 10]).frames);
  snapshots.push(run.copy(), run.copy());
  expect(snapshots.map((trace) => namesOf(trace).join(''))).toEqual(Array(4).fill('abc'));
});

it('the rest of a write with very many names is one message', () => {
  expect(namesOf(traceOf(Array(100).fill('a')))).toEqual([...Array(64).fill('a'), '']);
});

it('a sentence has the name and the other end', () => {
  const index = new TraceIndex(traceOf(['vote']));
  expect((['sender', 'receiver'] as const).map((end) => messagePhrase(index, 0, end).text)).toEqual([
    'the message vote to voter',
    'the message vote from app.ts',
  ]);
});

it('a read stands for its last message with a name', () => {
  const trace = traceOf(['hello', 'vote', '']);
  expect(plainText(eventPhrases(new TraceIndex(trace), trace.messages.receive[0]))).toBe('the message vote from app.ts arrived');
});

it('who talked to whom has a restarted node once, and the names that recur', () => {
  const trace = replay(manifest, [sender(['a', 'b', 'b']), receiver([10]), receiver([20], 2, 10)]);
  const { nodes, names } = createTraffic(trace)({ fromNs: 0, toNs: 1e9 });
  expect(trace.threads[2].node?.predecessor).toBe(1);
  expect(nodes.map(({ name }) => name).filter((name) => name.startsWith('voter'))).toEqual(['voter']);
  expect(names.map(({ name, count }) => name + count)).toEqual(['b2']);
});

it('a comparison tells them by name, however they were read, unless a run has no names', () => {
  const compare = (other: Trace): string[] =>
    compareTraces({ trace: traceOf(['a', 'b']), damage: null }, { trace: other, damage: null }).differences.map(({ message }) =>
      translateText(message),
    );
  expect([compare(traceOf(['a', 'b'], [5, 10, 5])), compare(traceOf(['', '']))]).toEqual([[], []]);
  expect(compare(traceOf(['a']))).toEqual(['Only in A: the message b from app.ts arrived.']);
});
