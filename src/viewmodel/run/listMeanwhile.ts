// Lists the section Meanwhile for a view, with the lanes that each fact draws.

import type { Fact } from '../../analysis/meanwhile/fact.ts';
import { meanwhileOf } from '../../analysis/meanwhile/meanwhile.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { MeanwhileEntry } from '../../protocol/runStory.ts';
import { notesOfAccesses } from '../own/subjectOfFinding.ts';

export function listMeanwhile(trace: Trace): readonly MeanwhileEntry[] {
  return meanwhileOf(trace).map(({ failure, findingId, facts }) => ({
    failure,
    findingId,
    facts: facts.map((fact) => ({ message: fact.message, location: fact.location, subject: subjectOf(fact) })),
  }));
}

/** Null if the trace has none of its calls. */
function subjectOf(fact: Fact): RowSubject | null {
  const accesses = fact.accesses.filter(({ task }) => task >= 0);
  const tasks = [...new Set(accesses.map(({ task }) => task))];
  if (tasks.length === 0) return null;
  return {
    kind: 'task',
    index: tasks[0],
    calls: [{ name: '', tasks }],
    notes: notesOfAccesses({ accesses }),
    finding: { failed: [], cycle: [], isError: false },
  };
}
