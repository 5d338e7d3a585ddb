// Chooses the rows for the story of a race: its two calls, and the threads on which they ran.

import { remoteOwnerOf } from '../../analysis/attribution/remoteWork.ts';
import type { ChosenRow, ChosenRows } from '../../layout/rows/ownRows.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { itemRow, threadRows } from './rowParts.ts';

export function raceRows(index: TraceIndex, calls: NonNullable<RowSubject['calls']>): ChosenRows {
  const { count, thread } = index.trace.tasks;
  const loaded = calls.map(({ name, tasks }) => ({ name, tasks: tasks.filter((task) => task < count) }));
  const threads = new Set(loaded.flatMap(({ tasks }) => tasks.map((task) => thread[task])));
  const owners = loaded.map(({ tasks }) => (tasks.length === 0 ? undefined : remoteOwnerOf(index.trace, tasks[0])?.span));
  const callRows = loaded.flatMap(({ name, tasks }, call): ChosenRow[] => {
    const owner = owners[0] === owners[1] ? undefined : owners[call];
    const request = owner === undefined ? [] : [{ ...itemRow(index, { kind: 'span', index: owner }, 0, ''), label: name }];
    const rows = [...request, ...tasks.map((task) => itemRow(index, { kind: 'task', index: task }, request.length, ''))];
    return rows.map((row, at) => ({ ...row, startsBlock: at === 0 }));
  });
  return { rows: [...threadRows(threads), ...callRows], messages: [] };
}
