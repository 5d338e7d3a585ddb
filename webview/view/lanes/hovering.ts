// Hovering: after a short delay, shows the card of the item under the pointer.

import type { Selection, TimelineSource } from '../../../src/protocol/timelineSource.ts';
import type { HoverCard } from './hoverCard.ts';

export interface Hovering {
  /** @param pick - the item under the pointer, or null */
  over(pick: Selection | null, x: number, y: number): void;
  leave(): void;
}

const hoverDelayMs = 70;

function keyOf(selection: Selection): string {
  const { kind, index } = selection;
  return kind === 'counter' ? `${kind} ${index} ${selection.atNs}` : `${kind} ${index}`;
}

export function createHovering(source: TimelineSource, card: HoverCard): Hovering {
  let current = '';
  let hoverTimer: ReturnType<typeof setTimeout> | undefined;

  const leave = (): void => {
    clearTimeout(hoverTimer);
    current = '';
    card.hide();
  };
  const showCard = async (pick: Selection, key: string, x: number, y: number): Promise<void> => {
    const detail = await source.detail(pick);
    if (current === key) card.show(detail, x, y);
  };

  return {
    over(pick, x, y) {
      if (pick === null) {
        leave();
        return;
      }
      const key = keyOf(pick);
      if (key === current) return;
      leave();
      current = key;
      // Errors are ignored here: a click on the item reports them.
      hoverTimer = setTimeout(() => showCard(pick, key, x, y).catch(leave), hoverDelayMs);
    },
    leave,
  };
}
