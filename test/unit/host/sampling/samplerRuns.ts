// A simulated /proc, and reading back the counters of a sampler segment.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSegment } from '../../../../src/host/runFolder/segmentFrames.ts';
import { RecordReader } from '../../../../src/model/wire/readRecords.ts';
import { type SampledSeries, SegmentCounters } from '../../../../src/replay/counters/sampledSeries.ts';
import { recordLog } from '../../../support/recordLog.ts';

export class SimulatedProc {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = join(folder, 'proc');
    mkdirSync(this.folder);
    this.machine(0, 0);
  }

  /** Sets the busy and idle ticks since boot. */
  machine(busy: number, idle: number, stolen = 0): void {
    writeFileSync(join(this.folder, 'stat'), `cpu  ${busy} 0 0 ${idle} 0 0 0 ${stolen} 0 0\ncpu0 1 2 3\n`);
  }

  thread(pid: number, id: number, name: string, ranNs: number, waitedNs: number, state = 'S'): void {
    const folder = join(this.folder, String(pid), 'task', String(id));
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'comm'), `${name}\n`);
    writeFileSync(join(folder, 'schedstat'), `${ranNs} ${waitedNs} 7\n`);
    writeFileSync(join(folder, 'stat'), `${id} (${name}) ${state} 1\n`);
  }

  memory(pid: number, kilobytes: number): void {
    mkdirSync(join(this.folder, String(pid)), { recursive: true });
    writeFileSync(join(this.folder, String(pid), 'status'), `Name:\tnode\nVmRSS:\t   ${kilobytes} kB\nThreads:\t1\n`);
  }

  /** Ends a thread: an open file of its /proc folder then reads as empty. */
  endThread(pid: number, id: number): void {
    const folder = join(this.folder, String(pid), 'task', String(id));
    writeFileSync(join(folder, 'schedstat'), '');
    rmSync(folder, { recursive: true });
  }
}

/** Reads the counters of a segment, which may have several files. */
export function countersOf(...paths: readonly string[]): readonly SampledSeries[] {
  const counters = new SegmentCounters();
  const { records } = recordLog();
  const visitor = new Proxy(records, {
    get: (target, name, receiver): unknown => {
      if (name === 'sampler') return () => counters.startFile();
      if (name === 'series') return counters.define.bind(counters);
      if (name === 'sample') return counters.sample.bind(counters);
      if (name === 'seriesEnd') return counters.end.bind(counters);
      return Reflect.get(target, name, receiver);
    },
  });
  const reader = new RecordReader();
  for (const path of paths) {
    const segment = { path, pid: 0, startNs: 0, threadId: 0, fileIndex: 0 };
    for (const { payload } of readSegment(segment).frames) reader.read(payload, visitor);
  }
  return counters.series;
}

/** The value of a series at a time, or undefined if it has none. */
export function valueAt({ fromNs, value, endNs }: Pick<SampledSeries, 'fromNs' | 'value' | 'endNs'>, atNs: number): number | undefined {
  if (atNs >= endNs) return undefined;
  return value[fromNs.findLastIndex((from) => from <= atNs)];
}
