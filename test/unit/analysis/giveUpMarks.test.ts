// The lanes mark the moment at which a caller gave up, and fold none of the time in which its work went on.

import { expect, it } from 'vitest';
import { giveUpMarksOf } from '../../../src/analysis/abandoned/marks.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { layoutActivities } from '../../../src/viewmodel/activities/activityLanes.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

function lanesOf(program: string) {
  const trace = storedTrace(`continues-after-timeout/${program}`);
  const layout = layoutActivities(new TraceIndex(trace), { numbering: '', isPartial: false, damage: null }, newViewOptions);
  return { trace, layout, lane: (label: string) => layout.rows.find((row) => row.label === label) };
}

it('the lane of a request marks its disconnect, and the work after it is not folded', () => {
  const { trace, layout, lane } = lanesOf('effects.ts');
  const { gaveUp, caption, item } = lane('POST /book');
  expect(gaveUp.fromNs).toBe(trace.spans.endNs.at(item.index));
  expect(gaveUp.toNs - gaveUp.fromNs).toBeGreaterThan(140e6);
  expect(caption.text).toMatch(/^client disconnected; work went on for /);
  expect(layout.own.swimLanes.folds.filter(({ fromNs, toNs }) => fromNs < gaveUp.toNs && toNs > gaveUp.fromNs)).toEqual([]);
  expect(lane('POST /mail').gaveUp).toBeUndefined();
});

it('the lane of a request says that a shutdown has cut it short', () => {
  expect(lanesOf('closedEarly.ts').lane('POST /long').caption.text).toBe('cut short by the shutdown');
});

it('each abandoned call has a mark', () => {
  const { trace } = lanesOf('effects.ts');
  const marked = Array.from(giveUpMarksOf(trace).task, ([task, { kind }]) => `${trace.strings[trace.tasks.name[task]]} ${kind}`);
  expect(marked).toEqual(['book disconnect', 'notify abort', 'report timeout', 'search timeout']);
});
