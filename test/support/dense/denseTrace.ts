// Creates a valid trace of a given size that repeats a few records.

import { siteKinds } from '../../../src/model/facts/sites.ts';
import { codeOf } from '../../../src/model/vocabulary.ts';
import { type RawRecord, RecordBytes } from '../fuzz/recordFormat.ts';
import { endedManifest, threadRecord, traceBytes } from '../fuzz/traceBytes.ts';

export interface DenseKind {
  /** The header of each thread. By default, thread 0 is the main thread, and the others are its workers. */
  readonly header?: (thread: number) => RawRecord;
  /** The records of a thread between its definitions and the repetitions. */
  readonly start?: (thread: number) => readonly RawRecord[];
  /** `at` counts from 0 in each thread. */
  readonly repeat: (at: number, thread: number) => readonly RawRecord[];
  /** The threads share the size equally. `max`: as many as readers accept. */
  readonly threads?: number | 'max';
}

const definedSites = ['async function', 'await', 'async generator', 'for await', 'yield', 'call', 'result', 'lock', 'access'] as const;
const definedTypes = ['Timeout', 'TickObject', 'TCPWRAP', 'FSREQCALLBACK'] as const;

/** The ids that all threads define. */
export const site: Readonly<Record<(typeof definedSites)[number], number>> = idsOf(definedSites);
export const resource: Readonly<Record<(typeof definedTypes)[number], number>> = idsOf(definedTypes);

function idsOf<Name extends string>(names: readonly Name[]): Record<Name, number> {
  return Object.fromEntries(names.map((name, at) => [name, at + 1])) as Record<Name, number>;
}

const definitions: readonly RawRecord[] = [
  ['sourceFile', '/app/app.ts', definedSites.map((kind, at) => [codeOf(siteKinds, kind), 'f', at + 1, 1])],
  ...definedTypes.map((type): RawRecord => ['string', type]),
];

const bytesPerThread = 1000;
const chunkHeaderBytes = 32;

/** The file has about `bytes` bytes. */
export function denseTrace({ header, start, repeat, threads = 1 }: DenseKind, bytes: number): Uint8Array {
  const count = threads === 'max' ? Math.floor(bytes / bytesPerThread) : threads;
  const segments = Array.from({ length: count }, (_, thread) => {
    const records = new RecordBytes().add(header?.(thread) ?? threadRecord({ threadId: thread, osThread: thread + 1 }));
    for (const record of [...definitions, ...(start?.(thread) ?? [])]) records.add(record);
    for (let at = 0; records.length + chunkHeaderBytes < bytes / count; at++) for (const record of repeat(at, thread)) records.add(record);
    return records.add(['end', 1, 0, 0]);
  });
  return traceBytes(segments, endedManifest);
}
