// Lists the code that the ends of the arrows open in the Messages view.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { pointCode } from '../../src/analysis/nodes/nodeGraph.ts';
import { arrangeTrace } from '../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../src/layout/diagram/diagram.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import type { SourceLocation } from '../../src/model/trace/sourceLocation.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { describePoint } from '../../src/viewmodel/diagram/describePoint.ts';

/** `main.ts: await api.add();` */
export function quoteLine(source: SourceLocation | null | undefined): string {
  if (!source) return 'unknown';
  return `${basename(source.file)}: ${readFileSync(source.file, 'utf8').split('\n')[source.line - 1].trim()}`;
}

/** Each is like `client sent add to server @ main.ts: await api.add();`. */
export function listArrowEnds(trace: Trace): readonly string[] {
  const arrangement = arrangeTrace(trace, defaultDiagramOptions);
  const { count, kind } = arrangement.graph.points;
  const points = Array.from({ length: count }, (_, point) => point);
  const ends = points.filter((point) => kind[point] === pointCode.send || kind[point] === pointCode.receive);
  return ends
    .map((point) => describePoint(new TraceIndex(trace), arrangement, [point]))
    .map(({ title, source }) => `${title} @ ${quoteLine(source)}`);
}
