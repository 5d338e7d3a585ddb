// Lays out the lanes and the diagram of a small run.

import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { taskName } from '../../../src/viewmodel/labels.ts';
import { rowsOfSmallRun } from '../../../src/viewmodel/swimLanes/swimLaneRows.ts';

export function drawLanes(trace: Trace) {
  const index = new TraceIndex(trace);
  const chosen = rowsOfSmallRun(index);
  const nameOf = (item) => (item === null ? '?' : taskName(index, item.index));
  const arrows = chosen.messages.map(({ from, to, name }) => `${nameOf(from)} > ${nameOf(to)}: ${name}`);
  return { trace, chosen, arrows, arranged: arrangeTrace(trace, defaultDiagramOptions) };
}
