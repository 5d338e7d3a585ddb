// Creates the table of waits for several promises at once, such as `await Promise.all(…)`.

import type { AggregateTable } from '../../model/trace/trace.ts';
import type { ThreadPart } from '../assemble/assembleMetadata.ts';

/** O(rows log rows + members). */
export function assembleAggregates(parts: readonly ThreadPart[]): AggregateTable {
  const rows = parts.flatMap(({ replay: { state } }) =>
    Array.from(state.aggregates.waits, ([wait, { mode, members }]) => ({ promises: state.promises, wait, mode, members })),
  );
  rows.sort((a, b) => a.wait - b.wait);
  const total = rows.reduce((sum, { members }) => sum + members.length, 0);
  const table = {
    count: rows.length,
    wait: new Uint32Array(rows.length),
    mode: new Uint8Array(rows.length),
    firstMember: new Uint32Array(rows.length + 1),
    memberTask: new Int32Array(total),
    memberSettle: new Int32Array(total),
  };
  let at = 0;
  rows.forEach(({ promises, wait, mode, members }, row) => {
    table.wait[row] = wait;
    table.mode[row] = mode;
    for (const promise of members) {
      table.memberTask[at] = promises.owner[promise];
      table.memberSettle[at++] = promises.settleEvent[promise];
    }
    table.firstMember[row + 1] = at;
  });
  return table;
}
