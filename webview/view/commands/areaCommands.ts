// The commands that select and resize an area without a pointer.

import type { Area } from '../../../src/protocol/statistics.ts';
import type { CommandId } from '../../input/commands.ts';
import { initialArea, moveAreaBottom, moveAreaEnd } from '../../state/area.ts';
import type { ViewContext } from '../viewContext.ts';

export function areaCommands({ store, selecting }: ViewContext): Record<Extract<CommandId, `area${string}`>, () => void> {
  const select = (range: Area): void => {
    if (store.get().selection !== null) selecting.clear();
    store.update({ range });
  };
  return {
    area: () => select(initialArea(store.get())),
    areaLeft: () => select(moveAreaEnd(store.get(), -1)),
    areaRight: () => select(moveAreaEnd(store.get(), 1)),
    areaUp: () => select(moveAreaBottom(store.get(), -1)),
    areaDown: () => select(moveAreaBottom(store.get(), 1)),
  };
}
