// A live trace: its responses, the selections that views keep, and the rate of notifications.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { RowOptions } from '../../../../src/layout/rows.ts';
import { defaultRowOptions } from '../../../../src/layout/rows.ts';
import type { RecordedRun } from '../../../../src/model/stored/recordedRun.ts';
import type { TraceChange } from '../../../../src/protocol/liveSource.ts';
import type { TimelineSource } from '../../../../src/protocol/timelineSource.ts';
import { LiveTrace } from '../../../../src/viewmodel/live/liveTrace.ts';
import { samplerSegment } from '../../../support/counters.ts';
import { framesOf, headers, randomRun } from '../../../support/randomRuns.ts';
import { recordedBytes, site, testManifest } from '../../../support/recordStream.ts';

const nothing: RowOptions = defaultRowOptions;
/** A clock that only advances when a test says so. */
class ManualClock {
  #nowMs = 0;
  #work: { readonly atMs: number; readonly work: () => void }[] = [];

  nowMs = (): number => this.#nowMs;
  later = (delayMs: number, work: () => void): void => void this.#work.push({ atMs: this.#nowMs + delayMs, work });
  pause = (): Promise<void> => new Promise((resume) => setImmediate(resume));
  /** Advances the time without running timers, like a long computation. */
  pass(ms: number): void {
    this.#nowMs += ms;
  }
  runFor(ms: number): void {
    const untilMs = this.#nowMs + ms;
    for (;;) {
      const next = this.#work.filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.atMs - b.atMs)[0];
      if (next === undefined) break;
      this.#work = this.#work.filter((each) => each !== next);
      this.#nowMs = Math.max(this.#nowMs, next.atMs);
      next.work();
    }
    this.#nowMs = untilMs;
  }
}

describe('LiveTrace', () => {
  it('takes the last records from the packed trace, unless that starts later', async () => {
    const work = Array.from({ length: 9 }, () => ({ kind: 0, passed: 5, a: 1, b: 0 }));
    const packed = (...threads: object[]): RecordedRun => ({
      manifest: testManifest,
      damage: null,
      threads: threads.map((header) => ({ frames: framesOf(header, work, [9]).map((frame) => ({ ...frame, records: 1 })), cutBytes: 0 })),
    });
    const live = new LiveTrace(testManifest, new ManualClock());
    live.push('one', framesOf({ pid: 1 }, work, [2]).slice(0, 3));
    expect(live.endAs(packed({ pid: 2 }))).toBe(false);
    expect(live.endAs(packed({ pid: 2 }, { pid: 1 }))).toBe(true);
    expect((await live.open().overview()).counts).toMatchObject({ threads: 2, tasks: 20 });
  });

  it('refuses a packed trace in which masking has changed the records that it knows', () => {
    const work = Array.from({ length: 9 }, () => ({ kind: 0, passed: 5, a: 1, b: 0 }));
    const frames = framesOf({ pid: 1 }, work, [2]).map((frame) => ({ ...frame, records: 1 }));
    const live = new LiveTrace(testManifest, new ManualClock());
    live.push('one', frames.slice(0, 3));
    const shortened = frames.with(1, { ...frames[1], payload: frames[1].payload.subarray(1) });
    expect(live.endAs({ manifest: testManifest, damage: null, threads: [{ frames: shortened, cutBytes: 0 }] })).toBe(false);
  });

  it('property: answers a paused view while the trace grows and ends @variant', async () => {
    await fc.assert(
      fc.property(randomRun, async ({ threads, sizes, turns }) => {
        const rest = threads.map((random, thread) => framesOf(headers[thread], random, sizes));
        const live = new LiveTrace(testManifest, new ManualClock());
        const paused = live.open();
        for (const turn of turns) live.push(String(turn), rest[turn].splice(0, 1));
        const { rows } = await paused.rows(nothing);
        for (const [thread, own] of rest.entries()) live.push(String(thread), own);
        live.end(testManifest, new Map());
        const { messages, marks, spans } = await paused.tile({ fromNs: 0, toNs: 1e6, firstRow: 0, endRow: 1000, nsPerPixel: 1 });
        const located = await Promise.all((await paused.search('f', 100)).matches.map(({ selection }) => paused.locate(selection)));
        const used = [...messages.fromRow, ...messages.toRow, ...marks.row, ...spans.row, ...located.map(({ row }) => row)];
        expect(used.filter((row) => !(row < rows.length))).toEqual([]);
      }),
    );
  });

  it('replays new frames when a view advances', async () => {
    const live = new LiveTrace(testManifest, new ManualClock());
    const source = live.open();
    const frames = framesOf({ pid: 1 }, [{ kind: 0, passed: 5, a: 1, b: 0 }], [1]);
    live.push('one', frames.slice(0, 1));
    const before = await source.overview();
    live.push('one', frames.slice(1));
    expect(await source.overview()).toEqual(before);
    const generation = await source.advance();
    expect((await source.overview()).counts.tasks).toBe(before.counts.tasks + 1);
    expect(generation).toBe(2);
  });

  it('shows a paused view nothing of what another view has received since', async () => {
    const live = new LiveTrace(testManifest, new ManualClock());
    const work = Array.from({ length: 40 }, () => ({ kind: 23, passed: 10, a: 1, b: 0 }));
    const frames = framesOf({ pid: 1 }, work, [20]);
    const [still, following] = [live.open(), live.open()];
    const shown = async (source: TimelineSource) => {
      const { rows } = await source.rows(nothing);
      const { marks } = await source.tile({ fromNs: 0, toNs: 1000, firstRow: 0, endRow: rows.length, nsPerPixel: 0.5 });
      return [...marks.at].filter((at) => at > 200);
    };
    live.push('one', frames.slice(0, 2));
    await still.advance();
    expect(await shown(still)).toEqual([]);
    live.push('one', frames.slice(2));
    await following.advance();
    expect(await shown(following)).not.toEqual([]);
    expect(await shown(still)).toEqual([]);
  });

  it('keeps the selections of a view when the run ends', async () => {
    const live = new LiveTrace(testManifest, new ManualClock());
    const source = live.open();
    const work = Array.from({ length: 30 }, (_, at) => ({ kind: at % 3 === 2 ? 2 : 1, passed: 10, a: at % 12, b: 0 }));
    for (const [thread, header] of headers.entries()) live.push(String(thread), framesOf(header, work, [100]));
    await source.advance();
    const { matches } = await source.search('f', 1000);
    expect(matches.length).toBeGreaterThan(50);
    for (const { selection, title } of matches) {
      const { title: detailTitle } = await source.detail(selection);
      expect(detailTitle).toContain(title);
      const { lanes, row } = await source.locate(selection);
      expect(row >= 0 || lanes.length > 0).toBe(true);
    }
    const selected = matches.map(({ selection }) => selection);
    live.end(testManifest, new Map());
    await source.advance();
    const titles = await Promise.all(selected.map(async (selection) => (await source.detail(selection)).title));
    expect(titles.every((title, at) => title.includes(matches[at].title))).toBe(true);
  });

  it('notifies views again when there was no time to update messages and counters', async () => {
    const clock = new ManualClock();
    let readings = 0;
    // The clock advances a little with each reading.
    const nowMs = (): number => clock.nowMs() + readings++ / 100;
    const live = new LiveTrace(testManifest, { ...clock, nowMs });
    const source = live.open();
    const generations: number[] = [];
    source.onChange(({ generation }) => generations.push(generation));
    const frames = framesOf({ pid: 1 }, [{ kind: 23, passed: 5, a: 0, b: 0 }], [1]);
    let taken = 0;
    // The cost of an update is known after two of them.
    for (const frame of [[], ...frames.map((each) => [each])]) {
      live.push('one', frame);
      taken = await source.advance();
      await source.overview();
    }
    clock.runFor(5000);
    expect(generations.at(-1)).toBeGreaterThan(taken);
  });

  it('gives every list of rows a different generation', async () => {
    const live = new LiveTrace(testManifest, new ManualClock());
    const source = live.open();
    const seen: number[] = [];
    for (const frame of framesOf({ pid: 1 }, [{ kind: 0, passed: 5, a: 1, b: 0 }], [1])) {
      live.push('one', [frame]);
      await source.advance();
      seen.push((await source.rows(nothing)).generation, (await source.rows(nothing)).generation);
    }
    expect(new Set(seen).size).toBe(4);
  });
});

describe('LiveTrace, for change notifications', () => {
  const marks = Array.from({ length: 200 }, () => ({ kind: 23, passed: 1, a: 0, b: 0 }));
  const start = (keepsUp = true) => {
    const clock = new ManualClock();
    const live = new LiveTrace(testManifest, clock);
    const changes: (TraceChange & { readonly atMs: number })[] = [];
    const source = live.open();
    const stop = source.onChange((change) => {
      changes.push({ ...change, atMs: clock.nowMs() });
      if (keepsUp) void source.advance();
    });
    return { clock, live, changes, source, stop, frames: framesOf({ pid: 1 }, marks, [1]) };
  };

  it('notifies of the first frame immediately and of later frames at most 20 times per second', () => {
    const { clock, live, changes, frames } = start();
    for (const frame of frames) {
      live.push('one', [frame]);
      clock.runFor(10);
    }
    expect(changes[0]).toMatchObject({ atMs: 0, generation: 1, live: true });
    expect(changes.map(({ atMs }) => atMs)).toEqual(Array.from({ length: 41 }, (_, at) => at * 50));
  });

  it('notifies a view that does not keep up once per second, and of the end at once', () => {
    const { clock, live, changes, frames } = start(false);
    for (const frame of frames.slice(0, 150)) {
      live.push('one', [frame]);
      clock.runFor(10);
    }
    live.end(testManifest, new Map());
    clock.runFor(5000);
    expect(changes.map(({ atMs, live }) => [atMs, live])).toEqual([
      [0, true],
      [1050, true],
      [1500, false],
    ]);
  });

  it('notifies of samples once per second, and of everything with the next record', () => {
    const { clock, live, changes, frames } = start();
    live.push('0', samplerSegment([]).frames as { payload: Uint8Array }[]);
    for (let pass = 0; pass < 50; pass++) {
      live.push('0', [{ payload: new Uint8Array(0) }]);
      clock.runFor(50);
    }
    expect(changes.map(({ atMs }) => atMs)).toEqual([0, 1000, 2000]);
    live.push('one', [frames[0]]);
    clock.runFor(1);
    expect(changes.at(-1)?.generation).toBe(52);
  });

  it('spends at most half of the time on updates of views', async () => {
    const { clock, frames } = start();
    let taking = false;
    // While a view advances, the clock advances by 100 ms with each reading.
    const readClock = (): number => {
      if (taking) clock.pass(100);
      return clock.nowMs();
    };
    const slow = new LiveTrace(testManifest, { ...clock, nowMs: readClock });
    const source = slow.open();
    let taken = 0;
    source.onChange(() => {
      taken++;
      taking = true;
      void source.advance();
      taking = false;
    });
    for (const frame of frames) {
      slow.push('one', [frame]);
      clock.runFor(50);
    }
    expect(taken).toBeGreaterThan(5);
    expect((taken * 100) / clock.nowMs()).toBeLessThan(0.5);
  });

  it('notifies of the end immediately, and that the trace is no longer live', () => {
    const { clock, live, changes, frames } = start();
    live.push('one', frames.slice(0, 2));
    clock.runFor(1);
    live.end({ ...testManifest, ended: { atNs: 77, code: 0, signal: null } }, new Map());
    clock.runFor(1);
    expect(changes.map(({ live: on }) => on)).toEqual([true, false]);
    expect(changes[1]).toMatchObject({ durationNs: 77, events: 2 });
  });

  it('does not notify a removed listener', () => {
    const { clock, live, changes, stop, frames } = start();
    stop();
    live.push('one', frames);
    clock.runFor(1000);
    expect(changes).toEqual([]);
  });
});

describe('LiveTrace, for reactions that run in the reverse order of their creation', () => {
  const parts: Uint8Array[] = [];
  recordedBytes({}, (records) => {
    records.sourceFile('/app/app.ts', [site('call', 'then', 1)]);
    const reactions = [10, 20, 30].map((time) => {
      records.mark(time, 0, 'asks');
      records.promise(0);
      records.createdAt(1);
      records.promise(records.promises);
      return records.promises;
    });
    for (const [turn, promise] of reactions.toReversed().entries()) {
      records.reactionStart(100 * turn + 105, promise);
      records.reactionEnd(100 * turn + 108, promise);
      if (turn !== 1) parts.push(records.output.payload.slice(parts[0]?.length));
    }
  });

  it('keeps the slices of a paused view, although their tasks have moved to rows that it does not have', async () => {
    const live = new LiveTrace(testManifest, new ManualClock());
    const paused = live.open();
    const shown = async () => (await paused.tile({ fromNs: 0, toNs: 108, firstRow: 0, endRow: 99, nsPerPixel: 0.1 })).slices;
    live.push('one', [{ payload: parts[0] }]);
    const before = await shown();
    live.push('one', [{ payload: parts[1] }]);
    await live.open().advance();
    expect(await shown()).toEqual(before);
  });

  it('numbers the tasks in the order of their creation', async () => {
    const live = new LiveTrace(testManifest, new ManualClock());
    for (const payload of parts) live.push('one', [{ payload }]);
    const { matches } = await live.open().search('kind:task then', 9);
    const texts = matches.map(async ({ title, selection }) => `${title} at ${(await live.open().locate(selection)).fromNs}`);
    expect(await Promise.all(texts)).toEqual(['then #1 at 10', 'then #2 at 20', 'then #3 at 30']);
  });
});
