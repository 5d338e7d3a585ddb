// Answers the requests of the Messages view.

import { checkInvariants } from '../../analysis/nodes/checkInvariants.ts';
import { graphOf } from '../../analysis/nodes/graphOf.ts';
import { countUnreadStacks } from '../../analysis/nodes/unreadStacks.ts';
import { type Arrangement, arrangeTrace } from '../../layout/diagram/arrange.ts';
import type { DiagramOptions } from '../../layout/diagram/diagram.ts';
import { sliceDiagram } from '../../layout/diagram/sliceDiagram.ts';
import type { InvariantLine } from '../../protocol/diagramFocus.ts';
import type { TimelineSource } from '../../protocol/timelineSource.ts';
import { describeAddons } from '../../report/missing.ts';
import { translateText } from '../../text/translate.ts';
import type { OpenTrace } from '../openTrace.ts';
import { describePoint, milestonesOf } from './describePoint.ts';
import { findPoints } from './findPoint.ts';
import { stateNotesOf } from './stateNotes.ts';

/** A slice is three times as wide as the view. */
const maxDots = 1500;

/** Only `diagram` takes the newest trace, so the other answers fit the points that the view has. */
export function createDiagramSource(current: () => OpenTrace): Pick<TimelineSource, 'diagram' | 'diagramSlice' | 'diagramFocus'> {
  let last: { readonly key: string; readonly open: OpenTrace; readonly arrangement: Arrangement } | undefined;
  function arranged(options: DiagramOptions, open = last?.open ?? current()): Arrangement {
    const key = JSON.stringify(options);
    if (last?.key !== key || last.open !== open)
      last = { key, open, arrangement: arrangeTrace(open.index.trace, options, open.origin.isPartial) };
    return last.arrangement;
  }
  return {
    async diagram(options) {
      const { trace } = current().index;
      const { isPartial } = current().origin;
      const arrangement = arranged(options, current());
      const { diagram, graph, nodes } = arrangement;
      const invariants = (isPartial ? [] : checkInvariants(trace)).map(
        ({ message, points, result }): InvariantLine => ({
          text: translateText(message),
          isViolated: points.length > 0,
          isCertain: result === 'violated',
          items: points.map((point) => ({ kind: 'event', index: graphOf(trace).points.event[point] })),
        }),
      );
      const starts = nodes.map((node) => trace.threads[graph.nodes[node].threads[0]]?.node?.start ?? -1);
      return {
        ...diagram,
        invariants,
        milestones: milestonesOf(arrangement),
        ...stateNotesOf(trace, arrangement),
        starts,
        warnings: describeAddons(trace),
        isPartial,
        unreadStacks: countUnreadStacks(trace, graph),
      };
    },
    diagramSlice: async (options, range) => sliceDiagram(arranged(options), range, maxDots),
    async diagramFocus(options, target) {
      const { index } = current();
      const points = findPoints(index, arranged(options), target);
      return points.length === 0 ? null : describePoint(index, arranged(options), points);
    },
  };
}
