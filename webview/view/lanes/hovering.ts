// Hovering: after a short delay, shows the card of the item under the pointer.

import type { Detail, Selection, TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { element, replaceChildren } from '../../dom/element.ts';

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

interface HoverCard {
  readonly element: HTMLElement;
  show(detail: Detail, x: number, y: number): void;
  hide(): void;
}

/** The details panel shows the rest. */
const maxFacts = 5;
/** From the pointer, in CSS pixels. */
const distance = 14;

/** The hover card: a short version of the details of the item under the pointer. */
export function createHoverCard(): HoverCard {
  // Hidden from screen readers, which read the details of the selection instead.
  const card = element('div', { class: 'card', 'aria-hidden': 'true', hidden: true });
  return {
    element: card,
    show(detail, x, y) {
      const list = element('dl');
      for (const { name, value } of detail.facts.slice(0, maxFacts))
        list.append(element('dt', {}, name), element('dd', {}, value.map(({ text }) => text).join('')));
      replaceChildren(card, element('div', { class: 'title' }, detail.title), element('div', { class: 'dim' }, detail.kind), list);
      card.hidden = false;
      const available = card.parentElement!.getBoundingClientRect();
      const left = x + distance + card.offsetWidth > available.width ? x - distance - card.offsetWidth : x + distance;
      const top = y + distance + card.offsetHeight > available.height ? y - distance - card.offsetHeight : y + distance;
      card.style.left = `${Math.max(4, left)}px`;
      card.style.top = `${Math.max(4, top)}px`;
    },
    hide() {
      card.hidden = true;
    },
  };
}
