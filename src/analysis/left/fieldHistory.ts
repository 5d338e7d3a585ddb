// Tells which calls have read and written the variables and fields that a line uses.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { deedOf, functionOfUse, lineOfUse } from '../shared/describeUses.ts';
import { fieldResourcesOf } from '../shared/fieldResources.ts';
import type { Resource, Use } from '../shared/resource.ts';
import { type Histories, type History, type HistoryStep, withoutMiddle } from './history.ts';

export function fieldHistoriesAtLine(trace: Trace, isLine: (location: SourceLocation) => boolean, max: number): Histories {
  const fields = fieldResourcesOf(trace).filter(({ uses }) => uses.some((use) => isLine(lineOfUse(trace, use)!)));
  return { count: fields.length, things: fields.slice(0, max).map((field) => historyOfField(trace, field)) };
}

function historyOfField(trace: Trace, { name, uses }: Resource): History {
  const describe = (use: Use): HistoryStep => ({
    timeNs: use.startNs,
    message: translatableText('{0}, in {1}', deedOf(trace, use), functionOfUse(trace, use)),
    location: lineOfUse(trace, use),
    task: use.task,
  });
  const steps = withoutMiddle(uses, ({ startNs }) => startNs, describe);
  return { kind: 'field', title: translatableText('The recorded uses of {0}', name), steps };
}
