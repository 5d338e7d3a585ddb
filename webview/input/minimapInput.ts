// Pointer and keyboard input that moves or resizes the visible time range on the minimap.

import { panBy, spanOf, type TimeWindow } from '../../src/layout/timeWindow.ts';

export interface WindowControl {
  /** The time range that the minimap covers. */
  bounds(): TimeWindow;
  shown(): TimeWindow;
  moveTo(window: TimeWindow): void;
}

interface Drag {
  readonly kind: 'move' | 'from' | 'to' | 'new';
  readonly startNs: number;
  readonly window: TimeWindow;
}

/** A shorter drag is a click. In CSS pixels. */
const minDrag = 4;

export function timeAtPointer(panel: HTMLElement, event: PointerEvent, bounds: TimeWindow): number {
  const { left, width } = panel.getBoundingClientRect();
  return bounds.fromNs + ((event.clientX - left) / Math.max(width, 1)) * spanOf(bounds);
}

/** A click outside of the window moves it there, and one inside calls `onClick`. */
export function listenToDrags(panel: HTMLElement, box: HTMLElement, control: WindowControl, onClick: (event: PointerEvent) => void): void {
  const { bounds, shown, moveTo } = control;
  let drag: Drag | null = null;
  let clickX: number | null = null;
  panel.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    panel.setPointerCapture(event.pointerId);
    drag = { kind: dragKindOf(event.target as HTMLElement), startNs: timeAtPointer(panel, event, bounds()), window: shown() };
    clickX = event.clientX;
    event.preventDefault();
    box.focus();
  });
  panel.addEventListener('pointermove', (event) => {
    if (drag === null || (clickX !== null && Math.abs(event.clientX - clickX) < minDrag)) return;
    clickX = null;
    moveTo(windowAfterDrag(drag, timeAtPointer(panel, event, bounds()), spanOf(bounds()) / 500, bounds()));
  });
  panel.addEventListener('pointerup', (event) => {
    if (drag !== null && clickX !== null) {
      const { fromNs, toNs } = shown();
      if (drag.startNs >= fromNs && drag.startNs <= toNs) onClick(event);
      else moveTo(panBy(shown(), drag.startNs - (fromNs + toNs) / 2, bounds()));
    }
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

/** A window of the whole run can't move, so dragging on it draws a new one. */
function dragKindOf(target: HTMLElement): Drag['kind'] {
  if (target.matches('.edge')) return target.matches('.from') ? 'from' : 'to';
  return target.matches('.window:not(.whole)') ? 'move' : 'new';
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
