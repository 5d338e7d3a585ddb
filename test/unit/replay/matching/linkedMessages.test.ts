// Messages that are linked by a key through a broker or a proxy that was not traced.

import { expect, it } from 'vitest';
import { happensBefore, indexClocks } from '../../../../src/analysis/clocks/clocks.ts';
import { observationTypes } from '../../../../src/model/facts/observations.ts';
import type { LinkKind } from '../../../../src/model/kinds/linkKinds.ts';
import { threadOfEvent } from '../../../../src/model/trace/threadEvents.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { codeOf, gapReasons, transports } from '../../../../src/model/vocabulary.ts';
import { replay, type SegmentInput } from '../../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../../support/recordStream.ts';

const ms = 1e6;

/** Each step is `TIME put KEY…`, `TIME take KEY…` or `TIME gap`: one write or read of ten bytes for each key. Links follow at the end. */
function thread(threadId: number, link: LinkKind, steps: readonly string[]): SegmentInput {
  return segmentOf({ threadId }, (records) => {
    records.endpoint(codeOf(transports, 'tcp'), `1.1.1.1:${threadId + 1}>1.1.1.1:6379`);
    const offsets = { put: 0, take: 0 };
    const puts: object[] = [];
    const observe = (timeNs: number, fields: object): void =>
      records.observation(timeNs, observationTypes.link.code, 0, observationTypes.link.fields.encode({ link, endpoint: 1, ...fields }));
    for (const [time, role, ...keys] of steps.map((step) => step.split(' '))) {
      const timeNs = Number(time) * ms;
      if (role !== 'put' && role !== 'take') return records.gapStart(timeNs, codeOf(gapReasons, 'paused'));
      records[role === 'put' ? 'write' : 'read'](timeNs, 1, offsets[role], 10 * keys.length);
      for (const key of keys) {
        offsets[role] += 10;
        const fields = { role, offset: offsets[role] - 1, key: Number(key) };
        if (role === 'put') puts.push(fields);
        else observe(timeNs, fields);
      }
    }
    for (const fields of puts) observe(900 * ms, fields);
    records.end(1000 * ms, 0, 0);
  });
}

const traceOf = (link: LinkKind, ...threads: readonly string[][]): Trace =>
  replay(
    { ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } },
    threads.map((steps, threadId) => thread(threadId, link, steps)),
  );

/** `THREAD@TIME → THREAD@TIME` for each link, which must be in the clocks. */
function linksOf(trace: Trace): string[] {
  const { count, basis, send, receive } = trace.messages;
  const describe = (event: number): string => `${threadOfEvent(trace, event)}@${trace.events.timeNs.at(event) / ms}`;
  const rows = Array.from({ length: count }, (_, row) => row).filter((row) => basis[row] !== 0);
  for (const row of rows) expect(happensBefore(indexClocks(trace), send[row]!, receive[row]!)).toBe(true);
  return rows.map((row) => `${describe(send[row]!)} → ${describe(receive[row]!)}`).sort();
}

it('a put that is recorded after its take points back to its write', () => {
  expect(linksOf(traceOf('job', ['1 put 7', '2 put 8'], ['3 take 8', '4 take 7']))).toEqual(['0@1 → 1@4', '0@2 → 1@3']);
});

it('each subscriber takes a publication', () => {
  expect(linksOf(traceOf('publication', ['1 put 7'], ['3 take 7'], ['4 take 7']))).toEqual(['0@1 → 1@3', '0@1 → 2@4']);
});

it('one read that takes from two senders is after both', () => {
  expect(linksOf(traceOf('publication', ['1 put 7'], ['2 put 8'], ['3 take 7 8 9']))).toEqual(['0@1 → 2@3', '1@2 → 2@3']);
});

it('equal publications from one connection keep their order', () => {
  expect(linksOf(traceOf('publication', ['1 put 7', '2 put 7'], ['3 take 7', '4 take 7']))).toEqual(['0@1 → 1@3', '0@2 → 1@4']);
});

it('a take that two puts precede stays unlinked', () => {
  expect(linksOf(traceOf('publication', ['1 put 7'], ['3 put 7'], ['2 take 7', '4 take 7']))).toEqual(['0@1 → 2@2']);
});

it('a take before the put stays unlinked', () => {
  expect(linksOf(traceOf('job', ['5 put 7'], ['2 take 7']))).toEqual([]);
});

it('a take stays unlinked if another thread has a gap before it', () => {
  expect(linksOf(traceOf('job', ['1 put 7 8'], ['2 take 7', '5 take 8'], ['3 gap']))).toEqual(['0@1 → 1@2']);
});

it('a link through a proxy replaces its halves, and one through a broker does not', () => {
  expect((['proxy', 'job'] as const).map((link) => traceOf(link, ['1 put 7'], ['2 take 7']).messages.count)).toEqual([1, 3]);
});
