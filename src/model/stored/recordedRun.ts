// The recorded data of a run before replay: the manifest and the frames of each thread.

import { attempt } from '../attempt.ts';
import type { RunManifest } from '../contract/launch.ts';
import { TraceFormatError } from '../errors.ts';
import { convertFrames, decodeAnyContainer } from '../olderLayouts/convert.ts';
import { decodeUtf8 } from '../wire/utf8.ts';
import { type ByteSource, sourceOfBytes } from './byteSource.ts';
import { type Chunk, chunkKinds, type FileEnd } from './container.ts';
import { type Checksum, crc32 } from './crc32.ts';
import { parseManifest } from './manifest.ts';
import type { Frame } from './segment.ts';

export interface RecordedThread {
  /** In the order in which they were written. Their payloads are read when they are needed, and throw a TraceFormatError if damaged. */
  readonly frames: readonly Frame[];
  /** Size of the incomplete frame at the end, in bytes: the thread was killed while writing it, or is still writing. */
  readonly cutBytes: number;
  /** Set if the thread closed its segment, or if the launcher saw that it had ended. Then it may be some seconds late. */
  readonly endNs?: number | undefined;
}

export interface RecordedRun {
  readonly manifest: RunManifest;
  readonly threads: readonly RecordedThread[];
  /**
   * Position and description of the first damage found so far; null if there is none. Data after it is missing, of the whole run or of
   * the damaged thread. Read it again after the frames, because damaged ones are found when they are read.
   */
  readonly damage: string | null;
}

export function countRecords({ threads }: Pick<RecordedRun, 'threads'>): number {
  return threads.reduce((sum, { frames }) => sum + frames.reduce((own, { records }) => own + records, 0), 0);
}

/** Like {@link readRunFrom}, for the bytes of a `.ctrace` file. */
export function readRun(bytes: Uint8Array): RecordedRun {
  return readRunFrom(sourceOfBytes(bytes));
}

/**
 * Reads the structure of a `.ctrace` file up to its first damage. O(chunks).
 * @throws TraceFormatError if the file is empty, not a trace or of a newer version, if its manifest is damaged, or if it has too many threads
 */
export function readRunFrom(file: ByteSource, checksum: Checksum = crc32): RecordedRun {
  const container = decodeAnyContainer(file, checksum);
  const { chunks } = container;
  const first = chunks[0];
  if (first?.kind !== chunkKinds.manifest) {
    throw new TraceFormatError('TRACE_DAMAGED', container.damage ?? 'byte 12: expected the manifest, found another chunk');
  }
  const { cutBytes, endNs, order, damage } = readEnd(chunks.at(-1));
  const frames: Frame[][] = [];
  for (const chunk of chunks) {
    if (chunk.kind === chunkKinds.frame) frames[checkedThread(chunk, frames, file.size)]!.push(chunk);
  }
  const last = chunks.findLast(({ kind }) => kind === chunkKinds.manifest)!;
  const manifest = parseManifest(decodeUtf8(attempt(() => last.payload) ?? first.payload));
  return {
    manifest,
    threads: checkedOrder(order, frames.length).map((thread) => ({
      frames: convertFrames(manifest, frames[thread]!),
      cutBytes: cutBytes.get(thread) ?? 0,
      endNs: endNs.get(thread),
    })),
    get damage() {
      return container.damage ?? damage;
    },
  };
}

/** Tables store threads in 16 bits. */
const maxThreads = 65_536;
/**
 * The tracer writes at least this much for each thread, most of it in the thread's header. A reader needs up to 20 KB for each, so that a small
 * malicious file could otherwise fill the memory.
 */
const minThreadBytes = 300;
/** Always accepted, for short traces of other writers. */
const minThreads = 1000;
/**
 * More threads take seconds to read, so the file must have {@link usualThreadBytes} for each. Only a run of threads that do almost
 * nothing has less: an empty process adds about 500 bytes and an empty worker 800, plus their samples of CPU and memory.
 */
const manyThreads = 10_000;
const usualThreadBytes = 1000;

function maxThreadsIn(fileBytes: number): number {
  const smallThreads = Math.min(manyThreads, fileBytes / minThreadBytes);
  return Math.floor(Math.min(maxThreads, Math.max(minThreads, smallThreads, fileBytes / usualThreadBytes)));
}

/** Rejects thread numbers that skip a thread: a small malicious file could otherwise allocate a huge array. */
function checkedThread(chunk: Chunk, frames: Frame[][], fileBytes: number): number {
  const max = maxThreadsIn(fileBytes);
  const { thread } = chunk;
  if (thread > frames.length)
    throw new TraceFormatError('TRACE_DAMAGED', `expected a frame of thread 0 to ${frames.length}, found one of thread ${thread}`);
  if (thread >= max)
    throw new TraceFormatError(
      'TRACE_TOO_MANY_THREADS',
      `the trace has more than ${max} threads, the limit for a file of ${fileBytes} bytes`,
    );
  if (thread === frames.length) frames.push([]);
  return thread;
}

/** Threads that `order` does not list follow in the order of their appearance. */
function checkedOrder(order: readonly number[], threads: number): readonly number[] {
  const listed = order.filter((thread) => Number.isInteger(thread) && thread >= 0 && thread < threads);
  return [...new Set([...listed, ...Array.from({ length: threads }, (_, thread) => thread)])];
}

/** The content of a {@link FileEnd}, by thread. */
interface EndFacts {
  readonly cutBytes: ReadonlyMap<number, number>;
  readonly endNs: ReadonlyMap<number, number>;
  readonly order: readonly number[];
  readonly damage: string | null;
}

const noEnd: EndFacts = { cutBytes: new Map(), endNs: new Map(), order: [], damage: null };

function readEnd(last: Chunk | undefined): EndFacts {
  if (last?.kind !== chunkKinds.end) return noEnd;
  try {
    const { cut = [], ended = [], order = [], damage = null } = JSON.parse(decodeUtf8(last.payload)) as Partial<FileEnd>;
    return {
      cutBytes: new Map(cut.filter(({ bytes }) => isPlausible(bytes)).map(({ thread, bytes }) => [thread, bytes])),
      endNs: new Map(ended.filter(({ atNs }) => isPlausible(atNs)).map(({ thread, atNs }) => [thread, atNs])),
      order: [...order],
      damage: damage === null ? null : String(damage),
    };
  } catch (cause) {
    // The checksum is wrong, which the container reports. Everything else has been found.
    if (cause instanceof TraceFormatError) return noEnd;
    throw new TraceFormatError('TRACE_DAMAGED', 'the last chunk: expected the end of a file as JSON', { cause });
  }
}

/** Whether a value from a file is a size or a time. */
function isPlausible(value: unknown): boolean {
  return typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER;
}
