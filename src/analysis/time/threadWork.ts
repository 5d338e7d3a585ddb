// Splits the time of a thread into the stops of its process, the tracer's own work, the loading of each package or file, and the rest.

import { eventCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { TracerWork } from '../../model/kinds/timeKinds.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { baseName, type SourceLocation } from '../../model/trace/sourceLocation.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { traceHas } from '../coverage.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spansByThread } from '../spansByThread.ts';

type Work =
  | { readonly kind: 'tracer'; readonly work: TracerWork }
  /** It includes the top-level code of CommonJS modules. `name`: of the package or the file. Only a file has a location. The functions that start from `sinceNs` on are called by the load. */
  | { readonly kind: 'loading'; readonly name: string; readonly location: SourceLocation | null; readonly sinceNs: Nanoseconds }
  | { readonly kind: 'stopped' | 'rest' };

export type WorkPiece = Work & { readonly startNs: Nanoseconds; readonly endNs: Nanoseconds };

/** The pieces are in order of time, and cover the range without gaps or overlaps. O(log pieces of the thread + result). */
export function splitByWork(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): readonly WorkPiece[] {
  const stops = stopsOf(trace)[thread];
  const pieces = cover(piecesOf(trace).get(thread) ?? [], { kind: 'rest', startNs: fromNs, endNs: toNs });
  return stops.length === 0 ? pieces : pieces.flatMap((piece) => cover(stops, piece));
}

const stopSpansOf = spansByThread('stopped');
const stopsOf = oncePerTrace((trace) => {
  const { startNs, endNs } = trace.spans;
  return stopSpansOf(trace).map((own) =>
    own.map((span): WorkPiece => ({ kind: 'stopped', startNs: startNs.at(span), endNs: endNs.at(span) })),
  );
});

/** False in older traces, in which loading can't be told from top-level code. */
export function isLoadingRecorded(trace: Trace, thread: ThreadIndex): boolean {
  return piecesOf(trace).has(thread);
}

/** The time in a range that best divides it into loading, with the tracer's work, and other code after it. O(pieces in the range). */
export function endOfLoading(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  if (!isLoadingRecorded(trace, thread)) return toNs;
  let [leadNs, maxLeadNs, loadedNs] = [0, 0, fromNs];
  for (const { kind, startNs, endNs } of splitByWork(trace, thread, fromNs, toNs)) {
    if (kind === 'stopped') continue;
    leadNs += kind === 'rest' ? startNs - endNs : endNs - startNs;
    if (leadNs > maxLeadNs) [maxLeadNs, loadedNs] = [leadNs, endNs];
  }
  return loadedNs;
}

const piecesOf = oncePerTrace((trace) => {
  const pieces = new Map<ThreadIndex, readonly WorkPiece[]>();
  for (const [thread, facts] of byThread(trace, observationsOf(trace, 'tracerWork', 'loading', 'nodeLoading', 'lastImportTyped'))) {
    const own: WorkPiece[] = [];
    const loads: WorkPiece[] = [];
    for (const fact of facts) {
      const { startNs } = fact;
      if (fact.kind === 'tracerWork') own.push({ kind: 'tracer', work: fact.work, startNs, endNs: fact.timeNs });
      else if (fact.kind === 'nodeLoading')
        loads.push({ kind: 'loading', name: 'Node.js internals', location: null, sinceNs: fact.endNs, startNs, endNs: fact.endNs });
      else if (fact.kind === 'lastImportTyped') loads.push(lastImportOf(trace, thread, fact));
      else {
        const location = fact.isPackage ? null : { file: fact.name, line: 1, column: 1 };
        loads.push({
          kind: 'loading',
          name: fact.isPackage ? fact.name : baseName(fact.name),
          location,
          sinceNs: startNs,
          startNs,
          endNs: fact.endNs,
        });
      }
    }
    const tracer = withoutOverlaps(own);
    // The tracer instruments a file while that is being loaded.
    const rest = withoutOverlaps(loads).flatMap((load) => cover(tracer, load).filter(({ kind }) => kind === 'loading'));
    pieces.set(thread, withoutOverlaps([...tracer, ...rest]));
  }
  return pieces;
});

/** The loader settles a promise when it has compiled the last import. Without that event, the piece ends when the imports were read. */
function lastImportOf(trace: Trace, thread: ThreadIndex, { name, startNs, readNs }: Observation<'lastImportTyped'>): WorkPiece {
  const own = trace.threads[thread];
  const sequence = countEventsBefore(trace, own, readNs) + 1;
  const next = sequence <= own.eventCount ? eventAt(own, sequence) : -1;
  const isOfLoader = traceHas(trace, 'level full') && trace.events.kind[next] === eventCode.settle;
  const endNs = isOfLoader ? trace.events.timeNs.at(next) : readNs;
  return { kind: 'loading', name: baseName(name), location: { file: name, line: 1, column: 1 }, sinceNs: startNs, startNs, endNs };
}

/** Sorts the pieces. Of two that overlap, the earlier one keeps its time. */
function withoutOverlaps(pieces: readonly WorkPiece[]): readonly WorkPiece[] {
  const kept: WorkPiece[] = [];
  for (const piece of pieces.toSorted((a, b) => a.startNs - b.startNs)) {
    const startNs = Math.max(piece.startNs, kept.at(-1)?.endNs ?? -Infinity);
    if (piece.endNs > startNs) kept.push({ ...piece, startNs });
  }
  return kept;
}

/** Returns the parts of `pieces` that lie within `ground`, and the parts of `ground` between them. */
function cover(pieces: readonly WorkPiece[], ground: WorkPiece): readonly WorkPiece[] {
  const first = countBefore(pieces.length, (at) => pieces[at].endNs <= ground.startNs);
  if (ground.startNs < ground.endNs && !(pieces[first]?.startNs < ground.endNs)) return [ground];
  const result: WorkPiece[] = [];
  let atNs = ground.startNs;
  const add = (piece: WorkPiece, endNs: Nanoseconds): void => {
    if (endNs <= atNs) return;
    result.push({ ...piece, startNs: atNs, endNs });
    atNs = endNs;
  };
  for (let at = first; at < pieces.length && pieces[at].startNs < ground.endNs; at++) {
    add(ground, pieces[at].startNs);
    add(pieces[at], Math.min(pieces[at].endNs, ground.endNs));
  }
  add(ground, ground.endNs);
  return result;
}
