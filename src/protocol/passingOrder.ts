// The picture of the passing run of a search, which the view of the failing run shows below its own.

import type { Row } from '../layout/geometry.ts';
import { defaultRowOptions } from '../layout/rows/rowLayout.ts';
import type { StepPicture } from '../layout/steps/stepPicture.ts';
import type { TimelineSource } from './timelineSource.ts';

export interface PassingOrder {
  readonly rows: readonly Row[];
  readonly picture: StepPicture;
}

/** `source`: of the passing run, and of no view, because its rows are replaced. Null if it has neither of the two events. */
export async function readPassingOrder(source: Pick<TimelineSource, 'decidingOrder' | 'rows'>): Promise<PassingOrder | null> {
  const subject = await source.decidingOrder();
  if (subject === null) return null;
  const { rows, swimLanes } = await source.rows({ ...defaultRowOptions, subject, axis: 'logical' });
  return swimLanes?.picture === undefined ? null : { rows, picture: swimLanes.picture };
}
