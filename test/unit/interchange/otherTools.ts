// Imports texts and bytes as the command line does, and describes the resulting traces.

import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { importBytes } from '../../../src/cli/formats/importPath.ts';
import { packRun } from '../../../src/host/traces/packRun.ts';
import type { ImportOptions } from '../../../src/interchange/import/importFile.ts';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import type { TimeRange } from '../../../src/model/trace/excerpt.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { replay } from '../../../src/replay/replay.ts';

export const everything: TimeRange = { fromNs: 0, toNs: Infinity };

export function imported(content: string | Uint8Array, options: Partial<ImportOptions> = {}, timeoutMs?: number): Trace {
  const run = importBytes(Buffer.from(content), { runId: 'test', file: 'file', modifiedMs: 1000, ...options }, timeoutMs);
  const { manifest, threads } = readRun(Buffer.concat([...packRun(run)]));
  return replay(manifest, threads);
}

/** `a → b: ping`, as the Messages view draws them. Sorted. */
export function arrowsOf(trace: Trace): readonly string[] {
  const { nodes, messages, names } = graphOf(trace);
  const textOf = (at: number): string =>
    `${nodes[messages.from[at]!]?.name} → ${nodes[messages.to[at]!]?.name}: ${names[messages.name[at]!]!.text}`;
  return Array.from({ length: messages.count }, (_, at) => textOf(at)).sort();
}

/** `a: started`. Sorted. */
export function marksOf(trace: Trace): readonly string[] {
  const { nodes, points, texts } = graphOf(trace);
  const marks = [...points.kind.keys()].filter((point) => points.kind[point] === pointCode.mark);
  return marks.map((point) => `${nodes[points.node[point]!]!.name}: ${texts[points.detail[point]!]}`).sort();
}

/** `load 0–5000`, in nanoseconds. Sorted. */
export function spansOf({ spans, strings }: Trace): readonly string[] {
  return Array.from({ length: spans.count }, (_, at) => `${strings[spans.name[at]!]} ${spans.startNs.at(at)}–${spans.endNs.at(at)}`).sort();
}
