// Attributing stalls to the tasks that caused them.

import { describe, expect, it } from 'vitest';
import { codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { blameStalls } from '../../../src/replay/stalls/blameStalls.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

const stall = codeOf(spanKinds, 'stall');

/** Name of the task that the only stall of the trace is attributed to. `waitedNs`: time in which the thread waited for a CPU. */
function blamedTask(write: (records: RecordWriter) => void, waitedNs = 0): string | null {
  const segment = segmentOf({ threadId: 0, name: 'A', startNs: 0 }, (records) => {
    records.sourceFile('/a.ts', [site('async function', 'outer', 1), site('async function', 'inner', 2)]);
    write(records);
  });
  const trace = replay(testManifest, [segment]);
  const spans = { ...trace.spans, waitedNs: new Float64Array(trace.spans.count).fill(waitedNs) };
  blameStalls(spans, trace.tasks, trace.slices);
  const task = spans.task[[...spans.kind].indexOf(stall)];
  return task < 0 ? null : trace.strings[trace.tasks.name[task]];
}

describe('blameStalls', () => {
  it('attributes a stall to the task with the most self time, not to its caller', () => {
    const name = blamedTask((records) => {
      records.enter(100e6, 1);
      records.enter(110e6, 2);
      records.exit(170e6, 3);
      records.exit(180e6, 2);
      records.span(180e6, stall, 80e6, 80e6, '');
    });
    expect(name).toBe('inner');
  });

  it('attributes a stall to the caller when that has more self time', () => {
    const name = blamedTask((records) => {
      records.enter(100e6, 1);
      records.enter(110e6, 2);
      records.exit(120e6, 3);
      records.exit(180e6, 2);
      records.span(180e6, stall, 80e6, 80e6, '');
    });
    expect(name).toBe('outer');
  });

  it('attributes a stall to no task if the thread may have waited for a CPU while that task ran', () => {
    const write = (records: RecordWriter): void => {
      records.enter(100e6, 1);
      records.enter(110e6, 2);
      records.exit(170e6, 3);
      records.exit(180e6, 2);
      records.span(180e6, stall, 80e6, 80e6, '');
    };
    expect([blamedTask(write, 30e6), blamedTask(write, 50e6)]).toEqual(['inner', null]);
  });

  it('counts only the self time during the stall', () => {
    const name = blamedTask((records) => {
      records.enter(10e6, 1);
      records.exit(101e6, 2);
      records.enter(110e6, 2);
      records.exit(170e6, 3);
      records.span(180e6, stall, 80e6, 80e6, '');
    });
    expect(name).toBe('inner');
  });

  it('does not attribute a stall to the tasks of another thread', () => {
    const sites = [site('async function', 'outer', 1), site('async function', 'inner', 2)];
    const busy = segmentOf({ name: 'A' }, (records) => {
      records.sourceFile('/a.ts', sites);
      records.enter(100e6, 1);
      records.enter(110e6, 2);
      records.exit(190e6, 3);
      records.span(190e6, stall, 80e6, 60e6, '');
      records.exit(300e6, 2);
    });
    const idle = segmentOf({ pid: 2, name: 'B', startNs: 10 }, (records) => {
      records.exit(20, 1);
      records.span(300e6, stall, 90e6, 80e6, '');
    });
    const { spans, strings, tasks } = replay(testManifest, [busy, idle]);
    expect(Array.from(spans.task, (task) => (task < 0 ? null : strings[tasks.name[task]]))).toEqual(['inner', null]);
  });
});
