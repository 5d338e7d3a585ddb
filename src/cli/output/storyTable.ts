// The story of an answer of `why`, as the table of the steps of its two calls.

import type { Effect } from '../../analysis/steps/effects.ts';
import type { Step } from '../../analysis/steps/findSteps.ts';
import { defaultRowOptions } from '../../layout/rows.ts';
import { TraceIndex } from '../../layout/traceIndex.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { involvedRows } from '../../viewmodel/own/involvedRows.ts';
import { layoutOnAxis } from '../../viewmodel/swimLanes/chooseAxis.ts';
import type { WhyReport } from '../check/whyReport.ts';
import type { TextStyle } from '../terminal/style.ts';
import { stepTable } from './stepTable.ts';

/** Of calls with more steps, only those of the story are shown. */
const maxSteps = 20;

/** Null if the steps lack a line of the story, as they do for code that has run outside of all recorded calls. */
export function storyTable(trace: Trace, story: NonNullable<WhyReport['story']>, style: TextStyle): readonly string[] | null {
  const { task, timeNs } = trace.values!.rows;
  const notes = story.lines.map(({ id, call, message, place }) => {
    const row = Number.parseInt(id.slice(1), 10);
    return { call, task: task[row]!, atNs: timeNs.at(row), text: message, location: place };
  });
  const calls = story.calls.map((name, call) => ({ name, tasks: notes.filter((note) => note.call === call).map((note) => note.task) }));
  const index = new TraceIndex(trace);
  const { steps: all = [], ...chosen } = involvedRows(index, { calls, notes });
  if (all.flatMap(({ effects }) => effects.filter(isNote)).length < notes.length) return null;
  const shown = all.length > maxSteps ? { steps: all.filter(({ effects }) => effects.some(isNote)), messages: [] } : { steps: all };
  const { rows, own } = layoutOnAxis(
    index,
    { ...chosen, ...shown, steps: shown.steps.map(withLines) },
    { ...defaultRowOptions, axis: 'logical', showsRepetitions: true },
  );
  const picture = own?.swimLanes?.picture;
  return picture === undefined ? null : stepTable(rows, picture, style);
}

function isNote({ kind }: Effect): boolean {
  return kind === 'note';
}

/** A row of the table has one line, so a note about another line names it. */
function withLines(step: Step): Step {
  const effects = step.effects.map((effect) => {
    const { location, text } = effect;
    const isAtStep = location?.line === step.location?.line && location?.file === step.location?.file;
    return !isNote(effect) || location === null || isAtStep ? effect : { ...effect, text: `${text} at ${shortLocation(location)}` };
  });
  return { ...step, effects };
}
