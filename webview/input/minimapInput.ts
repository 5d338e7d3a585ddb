// Pointer and keyboard input that moves or resizes the visible time range on the minimap.

import { panBy, spanOf, type TimeWindow } from '../state/timeWindow.ts';

export interface WindowControl {
  /** The time range that the minimap covers. */
  bounds(): TimeWindow;
  shown(): TimeWindow;
  moveTo(window: TimeWindow): void;
}

type Drag =
  | { readonly kind: 'move' | 'from' | 'to'; readonly startNs: number; readonly window: TimeWindow }
  | { readonly kind: 'new'; readonly startNs: number };

export function listenToDrags(panel: HTMLElement, box: HTMLElement, { bounds, shown, moveTo }: WindowControl): void {
  let drag: Drag | null = null;
  const timeOf = (event: PointerEvent): number => {
    const { left, width } = panel.getBoundingClientRect();
    return bounds().fromNs + ((event.clientX - left) / Math.max(width, 1)) * spanOf(bounds());
  };
  panel.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    panel.setPointerCapture(event.pointerId);
    const startNs = timeOf(event);
    const target = event.target as HTMLElement;
    const kind = target.classList.contains('from') ? 'from' : target.classList.contains('to') ? 'to' : 'move';
    drag = box.contains(target) ? { kind, startNs, window: shown() } : { kind: 'new', startNs };
    event.preventDefault();
    box.focus();
  });
  panel.addEventListener('pointermove', (event) => {
    if (drag !== null) moveTo(windowAfterDrag(drag, timeOf(event), spanOf(bounds()) / 500, bounds()));
  });
  panel.addEventListener('pointerup', (event) => {
    if (drag?.kind === 'new' && Math.abs(timeOf(event) - drag.startNs) < spanOf(bounds()) / 200)
      moveTo(panBy(shown(), drag.startNs - (shown().fromNs + shown().toNs) / 2, bounds()));
    drag = null;
  });
  panel.addEventListener('pointercancel', () => {
    drag = null;
  });
}

export function listenToArrowKeys(box: HTMLElement, { bounds, shown, moveTo }: WindowControl): void {
  box.addEventListener('keydown', (event) => {
    const step = spanOf(shown()) * (event.shiftKey ? 1 : 0.1);
    if (event.key === 'ArrowLeft') moveTo(panBy(shown(), -step, bounds()));
    else if (event.key === 'ArrowRight') moveTo(panBy(shown(), step, bounds()));
    else if (event.key === 'Home') moveTo(panBy(shown(), -spanOf(bounds()), bounds()));
    else if (event.key === 'End') moveTo(panBy(shown(), spanOf(bounds()), bounds()));
    else return;
    event.preventDefault();
    event.stopPropagation();
  });
}

function windowAfterDrag(drag: Drag, nowNs: number, minSpanNs: number, bounds: TimeWindow): TimeWindow {
  const by = nowNs - drag.startNs;
  switch (drag.kind) {
    case 'move':
      return panBy(drag.window, by, bounds);
    case 'from':
      return { fromNs: Math.min(drag.window.fromNs + by, drag.window.toNs - minSpanNs), toNs: drag.window.toNs };
    case 'to':
      return { fromNs: drag.window.fromNs, toNs: Math.max(drag.window.toNs + by, drag.window.fromNs + minSpanNs) };
    case 'new':
      return { fromNs: Math.min(drag.startNs, nowNs), toNs: Math.max(drag.startNs, nowNs, Math.min(drag.startNs, nowNs) + minSpanNs) };
  }
}
