// Wire format of records: writing and reading every kind of record at random.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TraceFormatError } from '../../../src/model/errors.ts';
import { cleanText } from '../../../src/model/texts/cleanText.ts';
import { type FieldType, op, recordLayouts } from '../../../src/model/wire/opcodes.ts';
import { RecordReader } from '../../../src/model/wire/readRecords.ts';
import { type Records, unknownAwaited } from '../../../src/model/wire/records.ts';
import { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { decodeRecords, type RawRecord, RecordBytes } from '../../support/fuzz/recordFormat.ts';
import { recordLog } from '../../support/recordLog.ts';
import { byEffort } from '../../support/thorough.ts';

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
  readonly makesPromise: boolean;
}

const pick = (part: number, promises: number): number => (promises === 0 ? 0 : 1 + (part % promises));

/** A random argument of a record, given the time and the number of promises so far. */
type Argument = fc.Arbitrary<(time: number, promises: number) => unknown>;

const fixed = (values: fc.Arbitrary<unknown>): Argument => values.map((value) => () => value);
const fieldArguments: Readonly<Record<FieldType, Argument>> = {
  time: fc.constant((time) => time),
  byte: fixed(code),
  unsigned: fixed(fc.oneof(small, large)),
  rounded: fixed(large),
  signed: fixed(fc.integer()),
  text: fixed(text),
  ids: fixed(ids),
  values: fixed(fc.array(fc.oneof(text, fc.integer({ min: 0, max: 2 ** 52 - 1 })), { maxLength: 5 })),
  sites: fixed(fc.array(site, { maxLength: 3 })),
};
const { time: now, byte, unsigned, signed } = fieldArguments;
const promise: Argument = small.map((part) => (_, promises) => pick(part, promises));
const promiseOr = (...others: readonly number[]): Argument => fc.oneof(promise, fixed(fc.constantFrom(...others)));
const checkpoint: Argument = fc
  .record({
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
  .map(({ asyncId, endpoints, ...rest }) => (_, promises) => ({ ...rest, promises, asyncId, endpoints }));

/** Records whose arguments don't follow from the types of their fields. */
const specialArguments: Readonly<Partial<Record<keyof Records, readonly Argument[]>>> = {
  suspend: [now, signed, unsigned, promiseOr(0, -1, unknownAwaited)],
  returnPromise: [signed, promise],
  promise: [promiseOr(0)],
  settle: [now, promise],
  reactionStart: [now, promise],
  reactionEnd: [now, promise],
  waitAsync: [now, promiseOr(0), unsigned, unsigned, fc.oneof(signed, unsigned)],
  aggregate: [byte, promise, unsigned],
  checkpoint: [now, checkpoint],
};

function draftsOf(name: keyof Records): fc.Arbitrary<Draft> {
  const values = specialArguments[name] ?? recordLayouts[name].fields.map((type) => fieldArguments[type]);
  return fc.tuple(fc.oneof(small, large), fc.tuple(...values)).map(([passed, parts]) => ({
    passed,
    makesPromise: name === 'promise',
    call: (time, promises) => (into) =>
      Reflect.apply(
        into[name],
        into,
        parts.map((part) => part(time, promises)),
      ),
  }));
}

const names = Object.keys(recordLayouts).filter((name): name is keyof Records => name in RecordWriter.prototype);
const drafts = fc.oneof(...names.map(draftsOf));

/** Streams of random records with increasing times and valid promise ids. */
const streams = fc.array(drafts, { maxLength: 60 }).map((list) => {
  let time = 0;
  let promises = 0;
  return list.map((draft): Call => {
    time += draft.passed % 2 ** 40;
    const call = draft.call(time, promises);
    if (draft.makesPromise) promises++;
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
  it('property: writes and counts them so that they are read as the original records', async () => {
    await fc.assert(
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
        const reader = new RecordReader();
        reader.read(writer.output.payload.slice(), actual.records);
        expect(reader.records).toBe(actual.lines.length);
        expect(actual.lines).toEqual(expected.lines);
        expect(writer.output.count).toBe(actual.lines.length);
      }),
    );
  });
});

describe('the table of records', () => {
  it('has no opcode twice', () => {
    expect([...new Set(Object.values(op))]).toEqual(Object.values(op));
  });

  it('has the fields that the writer writes', async () => {
    await fc.assert(fc.property(streams, (calls) => decodeRecords(writeAll(calls)).length === calls.length));
  });
});

describe('RecordWriter and RecordReader', () => {
  it('property: preserve all records', async () => {
    await fc.assert(
      fc.property(streams, (calls) => {
        const { lines, records } = recordLog();
        new RecordReader().read(writeAll(calls), records);
        expect(lines).toEqual(logOf(calls));
      }),
      { numRuns: byEffort(100, 300) },
    );
  });

  it('property: read the same records when the bytes arrive in parts', async () => {
    await fc.assert(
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

  it('property: write the same bytes when the records are copied', async () => {
    await fc.assert(
      fc.property(streams, (calls) => {
        const bytes = writeAll(calls);
        const copy = new RecordWriter(1 << 20);
        new RecordReader().read(bytes, copy);
        expect(copy.output.payload.slice()).toEqual(bytes);
      }),
    );
  });

  it('property: read a truncated stream up to its last complete record', async () => {
    await fc.assert(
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
