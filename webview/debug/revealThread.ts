// Gives a stopped thread a row of its own, on which its controls have room.

import type { TaskAddress } from '../../src/model/contract/debugging.ts';
import type { ViewContext } from '../view/viewContext.ts';

/** Expands the band of the thread. Returns its lane; null if the thread is not in the trace yet. Calls must not overlap. */
export async function revealThread(
  { source, rowControl }: Pick<ViewContext, 'source' | 'rowControl'>,
  address: Omit<TaskAddress, 'taskId'>,
): Promise<number | null> {
  const lane = await source.findThread(address);
  if (lane === null) return null;
  const { lanes } = await source.locate({ kind: 'lane', index: lane });
  for (const key of lanes) await rowControl.toggleCollapsed(key);
  return lane;
}
