// Wire format of records: writing and reading every kind of record at random. Long because it generates each of them.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cleanText } from '../../../src/model/cleanText.ts';
import { TraceFormatError } from '../../../src/model/errors.ts';
import { RecordReader } from '../../../src/model/wire/readRecords.ts';
import { type Records, unknownAwaited } from '../../../src/model/wire/records.ts';
import { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { type RawRecord, RecordBytes } from '../../support/fuzz/recordFormat.ts';
import { recordLog } from '../../support/recordLog.ts';

type Call = (into: Records) => void;

const id = fc.integer({ min: 1, max: 2 ** 31 });
const small = fc.integer({ min: 0, max: 300 });
const large = fc.integer({ min: 0, max: 2 ** 50 });
const code = fc.integer({ min: 0, max: 255 });
/** Readers replace control characters: see test/unit/replay/hostileTexts.test.ts. */
const text = fc.string({ unit: 'binary', maxLength: 40 }).map((value) => cleanText(value.toWellFormed()));
const ids = fc.array(fc.nat(300), { maxLength: 4 });
const site = fc.record({ kind: code, name: text, line: id, column: id });

/** A random record. It can refer only to promises that were created before it, so promise ids are chosen when the stream is built. */
interface Draft {
  readonly passed: number;
  readonly call: (time: number, promises: number) => Call;
  readonly makesPromise?: boolean;
}

const pick = (part: number, promises: number): number => (promises === 0 ? 0 : 1 + (part % promises));

const drafts: fc.Arbitrary<Draft> = fc.oneof(
  fc.record({ passed: large, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.enter(time, a) }) satisfies Draft),
  fc.record({ passed: small, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.exit(time, a) }) satisfies Draft),
  fc.record({ a: id }).map(({ a }) => ({ passed: 0, call: () => (r) => r.throwing(a) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, s: id, k: fc.integer({ min: unknownAwaited, max: 1000 }) })
    .map(
      ({ passed, a, s, k }) =>
        ({ passed, call: (time, promises) => (r) => r.suspend(time, a, s, k < 1 ? k : pick(k, promises)) }) satisfies Draft,
    ),
  fc.record({ passed: small, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.resume(time, a) }) satisfies Draft),
  fc
    .record({ a: id, k: small })
    .map(({ a, k }) => ({ passed: 0, call: (_, promises) => (r) => r.returnPromise(a, pick(k, promises)) }) satisfies Draft),
  fc.record({ passed: small, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.resumeYield(time, a) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, s: id })
    .map(({ passed, a, s }) => ({ passed, call: (time) => (r) => r.forAwait(time, a, s) }) satisfies Draft),
  fc
    .record({ k: small })
    .map(
      ({ k }) =>
        ({ passed: 0, makesPromise: true, call: (_, promises) => (r) => r.promise(k % 3 === 0 ? 0 : pick(k, promises)) }) satisfies Draft,
    ),
  fc
    .record({ passed: small, k: small })
    .map(({ passed, k }) => ({ passed, call: (time, promises) => (r) => r.settle(time, pick(k, promises)) }) satisfies Draft),
  fc
    .record({ passed: small, k: small })
    .map(({ passed, k }) => ({ passed, call: (time, promises) => (r) => r.reactionStart(time, pick(k, promises)) }) satisfies Draft),
  fc
    .record({ passed: small, k: small })
    .map(({ passed, k }) => ({ passed, call: (time, promises) => (r) => r.reactionEnd(time, pick(k, promises)) }) satisfies Draft),
  fc.record({ s: id }).map(({ s }) => ({ passed: 0, call: () => (r) => r.createdAt(s) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, t: id, g: id })
    .map(({ passed, a, t, g }) => ({ passed, call: (time) => (r) => r.asyncInit(time, a, t, g) }) satisfies Draft),
  fc.record({ passed: small, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.asyncBefore(time, a) }) satisfies Draft),
  fc.record({ passed: small, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.asyncAfter(time, a) }) satisfies Draft),
  fc.record({ passed: small, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.asyncCancel(time, a) }) satisfies Draft),
  fc.record({ a: id }).map(({ a }) => ({ passed: 0, call: () => (r) => r.asyncAborts(a) }) satisfies Draft),
  fc.record({ passed: small }).map(({ passed }) => ({ passed, call: (time) => (r) => r.abort(time) }) satisfies Draft),
  fc.record({ passed: small }).map(({ passed }) => ({ passed, call: (time) => (r) => r.abortEnd(time) }) satisfies Draft),
  fc
    .record({ passed: small, a: small, t: text })
    .map(({ passed, a, t }) => ({ passed, call: (time) => (r) => r.spawnThread(time, a, t) }) satisfies Draft),
  fc
    .record({ passed: small, a: small, c: fc.integer({ min: -255, max: 255 }) })
    .map(({ passed, a, c }) => ({ passed, call: (time) => (r) => r.threadExited(time, a, c) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, t: text })
    .map(({ passed, a, t }) => ({ passed, call: (time) => (r) => r.spawnProcess(time, a, t) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, t: text })
    .map(({ passed, a, t }) => ({ passed, call: (time) => (r) => r.processExited(time, a, -1, t) }) satisfies Draft),
  fc.record({ passed: small, a: small }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.end(time, 0, a) }) satisfies Draft),
  fc.record({ a: code, t: text }).map(({ a, t }) => ({ passed: 0, call: () => (r) => r.endpoint(a, t) }) satisfies Draft),
  fc.record({ a: id, t: text }).map(({ a, t }) => ({ passed: 0, call: () => (r) => r.endpointKey(a, t) }) satisfies Draft),
  fc
    .record({ passed: small, a: id })
    .map(({ passed, a }) => ({ passed, call: (time) => (r) => r.endpointClosed(time, a) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, b: large, m: fc.array(id, { maxLength: 3 }) })
    .map(({ passed, a, b, m }) => ({ passed, call: (time) => (r) => r.send(time, a, b, m) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, b: large, m: fc.array(id, { maxLength: 3 }) })
    .map(({ passed, a, b, m }) => ({ passed, call: (time) => (r) => r.receive(time, a, b, m) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, b: large, c: small })
    .map(({ passed, a, b, c }) => ({ passed, call: (time) => (r) => r.write(time, a, b, c) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, b: large, c: small })
    .map(({ passed, a, b, c }) => ({ passed, call: (time) => (r) => r.read(time, a, b, c) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, m: code, o: large, t: text })
    .map(({ passed, a, m, o, t }) => ({ passed, call: (time) => (r) => r.http(time, a, m, o, t) }) satisfies Draft),
  fc
    .record({ passed: small, k: code, t: text })
    .map(({ passed, k, t }) => ({ passed, call: (time) => (r) => r.mark(time, k, t) }) satisfies Draft),
  fc
    .record({ passed: small, k: code, a: large, d: large, t: text })
    .map(({ passed, k, a, d, t }) => ({ passed, call: (time) => (r) => r.span(time, k, a, d, t) }) satisfies Draft),
  fc.record({ a: id }).map(({ a }) => ({ passed: 0, call: () => (r) => r.buffering(a) }) satisfies Draft),
  fc
    .record({
      passed: large,
      records: large,
      lost: small,
      strings: small,
      sites: id,
      shared: id,
      series: id,
      tasks: id,
      task: id,
      asyncId: id,
      endpoints: id,
    })
    .map(
      ({ passed, asyncId, endpoints, ...rest }) =>
        ({ passed, call: (time, promises) => (r) => r.checkpoint(time, { ...rest, promises, asyncId, endpoints }) }) satisfies Draft,
    ),
  fc.record({ passed: small, a: code }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.gapStart(time, a) }) satisfies Draft),
  fc
    .record({ a: id, k: code, t: text, s: large, n: small })
    .map(({ a, k, t, s, n }) => ({ passed: 0, call: () => (r) => r.endpointSnapshot(a, k, t, s, n) }) satisfies Draft),
  fc.record({ a: large, t: text }).map(({ a, t }) => ({ passed: 0, call: () => (r) => r.shared(a, t) }) satisfies Draft),
  fc.record({ m: ids }).map(({ m }) => ({ passed: 0, call: () => (r) => r.sharedInMessage(m) }) satisfies Draft),
  fc.record({ a: small, m: ids }).map(({ a, m }) => ({ passed: 0, call: () => (r) => r.workerDataSent(a, m) }) satisfies Draft),
  fc.record({ m: ids }).map(({ m }) => ({ passed: 0, call: () => (r) => r.workerDataReceived(m) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, b: large, c: small })
    .map(({ passed, a, b, c }) => ({ passed, call: (time) => (r) => r.notify(time, b, a, c, c) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, b: large })
    .map(({ passed, a, b }) => ({ passed, call: (time) => (r) => r.sleep(time, a, b) }) satisfies Draft),
  fc.record({ passed: small, a: code }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.awake(time, a) }) satisfies Draft),
  fc
    .record({ passed: small, k: small, a: id, b: large, t: fc.oneof(fc.constant(-1), large) })
    .map(
      ({ passed, k, a, b, t }) =>
        ({ passed, call: (time, promises) => (r) => r.waitAsync(time, k % 4 === 0 ? 0 : pick(k, promises), a, b, t) }) satisfies Draft,
    ),
  fc
    .record({ a: code, k: small, n: small })
    .map(({ a, k, n }) => ({ passed: 0, call: (_, promises) => (r) => r.aggregate(a, pick(k, promises), n) }) satisfies Draft),
  fc.record({ t: text }).map(({ t }) => ({ passed: 0, call: () => (r) => r.sampler(t) }) satisfies Draft),
  fc
    .record({ passed: small, k: code, a: id, b: id, t: text })
    .map(({ passed, k, a, b, t }) => ({ passed, call: (time) => (r) => r.series(time, k, a, b, t) }) satisfies Draft),
  fc
    .record({ passed: small, a: id, v: large })
    .map(({ passed, a, v }) => ({ passed, call: (time) => (r) => r.sample(time, a, v) }) satisfies Draft),
  fc.record({ passed: small, a: id }).map(({ passed, a }) => ({ passed, call: (time) => (r) => r.seriesEnd(time, a) }) satisfies Draft),
  fc.record({ passed: small, t: text }).map(({ passed, t }) => ({ passed, call: (time) => (r) => r.samplerEnd(time, t) }) satisfies Draft),
  fc.record({ t: text }).map(({ t }) => ({ passed: 0, call: () => (r) => r.thread(t) }) satisfies Draft),
  fc.record({ t: text }).map(({ t }) => ({ passed: 0, call: () => (r) => r.string(t) }) satisfies Draft),
  fc
    .record({ t: text, s: fc.array(site, { maxLength: 3 }) })
    .map(({ t, s }) => ({ passed: 0, call: () => (r) => r.sourceFile(t, s) }) satisfies Draft),
);

/** Streams of random records with increasing times and valid promise ids. */
const streams = fc.array(drafts, { maxLength: 60 }).map((list) => {
  let time = 0;
  let promises = 0;
  return list.map((draft): Call => {
    time += draft.passed % 2 ** 40;
    const call = draft.call(time, promises);
    if (draft.makesPromise === true) promises++;
    return call;
  });
});

function writeAll(calls: readonly Call[]): Uint8Array {
  const writer = new RecordWriter(1 << 20);
  for (const call of calls) call(writer);
  return writer.output.payload.slice();
}

function logOf(calls: readonly Call[]): readonly string[] {
  const { lines, records } = recordLog();
  for (const call of calls) call(records);
  return lines;
}

/** Records that the writer combines into one, and the records that a reader reports for them. */
const combined: readonly {
  readonly write: (into: RecordWriter, time: number, task: number, promises: number) => void;
  readonly read: (into: Records, time: number, task: number, promises: number) => void;
}[] = [
  {
    write: (into, time) => into.at({ time }).promiseEnterNow(1),
    read: (into, time) => {
      into.promise(0);
      into.enter(time, 1);
    },
  },
  {
    write: (into, time, task) => into.at({ time }).resumeExitNow(task),
    read: (into, time, task) => {
      into.resume(time, task);
      into.exit(time, task);
    },
  },
  {
    write: (into, time, task, promises) => into.at({ time }).exitSettleNow(task, promises),
    read: (into, time, task, promises) => {
      into.exit(time, task);
      into.settle(time, promises);
    },
  },
  {
    write: (into, time, task, promises) => into.at({ time }).resumeExitSettleNow(task, promises),
    read: (into, time, task, promises) => {
      into.resume(time, task);
      into.exit(time, task);
      into.settle(time, promises);
    },
  },
];

const combinedRecords = fc.array(
  fc.record({ which: fc.nat(combined.length - 1), task: fc.integer({ min: 2, max: 3 }), passed: fc.constantFrom(0, 0.4, 1, 300) }),
  { maxLength: 60 },
);

describe('RecordWriter, for combined records', () => {
  it('property: writes and counts them so that they are read as the original records', () => {
    fc.assert(
      fc.property(combinedRecords, (steps) => {
        const writer = new RecordWriter(1 << 16);
        const expected = recordLog();
        let time = 0;
        let promises = 0;
        for (const { which, task, passed } of steps) {
          const { write, read } = combined[which];
          time += passed;
          if (which === 0) promises++;
          write(writer, time, task, promises);
          read(expected.records, Math.floor(time), task, promises);
        }
        const actual = recordLog();
        new RecordReader().read(writer.output.payload.slice(), actual.records);
        expect(actual.lines).toEqual(expected.lines);
        expect(writer.output.count).toBe(actual.lines.length);
      }),
    );
  });
});

describe('RecordWriter and RecordReader', () => {
  it('property: preserve all records', () => {
    fc.assert(
      fc.property(streams, (calls) => {
        const { lines, records } = recordLog();
        new RecordReader().read(writeAll(calls), records);
        expect(lines).toEqual(logOf(calls));
      }),
      { numRuns: 300 },
    );
  });

  it('property: read the same records when the bytes arrive in parts', () => {
    fc.assert(
      fc.property(streams, fc.array(fc.nat(200)), (calls, steps) => {
        const { lines, records } = recordLog();
        const bytes = writeAll(calls);
        const reader = new RecordReader();
        let at = 0;
        for (const step of steps) at = reader.read(bytes, records, at, Math.min(bytes.length, at + step));
        expect(reader.read(bytes, records, at)).toBe(bytes.length);
        expect(lines).toEqual(logOf(calls));
      }),
    );
  });

  it('property: write the same bytes when the records are copied', () => {
    fc.assert(
      fc.property(streams, (calls) => {
        const bytes = writeAll(calls);
        const copy = new RecordWriter(1 << 20);
        new RecordReader().read(bytes, copy);
        expect(copy.output.payload.slice()).toEqual(bytes);
      }),
    );
  });

  it('property: read a truncated stream up to its last complete record', () => {
    fc.assert(
      fc.property(streams, fc.nat(), (calls, at) => {
        const bytes = writeAll(calls);
        const cut = bytes.subarray(0, bytes.length === 0 ? 0 : at % bytes.length);
        const { lines, records } = recordLog();
        try {
          new RecordReader().read(cut, records);
        } catch (error) {
          expect(error).toBeInstanceOf(TraceFormatError);
        }
        expect(lines).toEqual(logOf(calls).slice(0, lines.length));
      }),
    );
  });

  it('reject times after 104 days, which a number cannot store exactly, and a checkpoint before the last time', () => {
    const read = (...records: readonly RawRecord[]): void => {
      const { payload } = records.reduce((bytes, record) => bytes.add(record), new RecordBytes());
      new RecordReader().read(payload, recordLog().records);
    };
    const checkpoint = (timeNs: number): RawRecord => ['checkpoint', timeNs, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0];
    expect(() => read(['abort', 2 ** 53 - 1], checkpoint(2 ** 53 - 1), ['abort', 0])).not.toThrow();
    expect(() => read(['abort', 2 ** 53 - 1], ['abort', 1])).toThrow('expected a time from 9007199254740991 to 9007199254740991 ns');
    expect(() => read(['abort', 10], checkpoint(9))).toThrow('expected a time from 10 to 9007199254740991 ns, found 9');
  });

  it('reject an unknown opcode', () => {
    expect(() => new RecordReader().read(new Uint8Array([0xfe]), recordLog().records)).toThrow(/byte 0 .* opcode 254/);
  });

  it('use at most six bytes for an await with its time', () => {
    const writer = new RecordWriter(1 << 10);
    writer.promise(0);
    writer.enter(1_000, 40);
    const before = writer.output.length;
    writer.suspend(1_900, 2, 41, 1);
    expect(writer.output.length - before).toBeLessThanOrEqual(6);
  });
});
