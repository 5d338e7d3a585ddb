// Measures the time between two points, each of which is at the pointer or at a selected item.

import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import type { TimeWindow } from '../state/timeWindow.ts';
import type { TimelineArea } from '../view/lanes/timelineArea.ts';
import type { ViewContext } from '../view/viewContext.ts';
import { createRuler, lengthText } from './ruler.ts';
import { snappedTime } from './snap.ts';

export class Measuring {
  readonly #context: ViewContext;
  readonly #area: TimelineArea;
  readonly #ruler = createRuler();
  /** Receives the clicks on the timeline while a point is missing. */
  readonly #layer = element('div', { class: 'measuring', 'aria-hidden': 'true' }, this.#ruler.element);
  #measured: TimeWindow | null = null;
  /** Whether a point is missing. The end of the ruler then follows the pointer and the selection. */
  #isOpen = false;
  /** Null if the pointer is outside the timeline, or the user has selected an item since it moved. */
  #pointer: PointerEvent | null = null;

  constructor(context: ViewContext, area: TimelineArea) {
    this.#context = context;
    this.#area = area;
    const { timeline } = area.lanes;
    timeline.append(this.#layer);
    timeline.addEventListener('pointermove', (event) => this.#moveTo(event));
    timeline.addEventListener('pointerleave', () => {
      this.#pointer = null;
    });
    this.#layer.addEventListener('pointerdown', (event) => {
      if (event.button !== 0 || event.shiftKey) return;
      event.stopPropagation();
      this.#pointer = event;
      this.setPoint().catch(context.onError);
    });
    context.store.subscribe((now, before) => {
      if (now.position !== null && before.position === null) this.#moveTo(null);
      if (now.window !== before.window) this.#ruler.show(this.#measured, now.window);
    });
  }

  /** Sets the first or the second point. */
  async setPoint(): Promise<void> {
    const { announcer } = this.#context;
    this.#area.lanes.timeline.focus({ preventScroll: true });
    const target = await this.#target();
    if (this.#isOpen && this.#measured !== null) {
      const measured = extend(this.#measured, target);
      this.#show(measured, false);
      announcer.showToast(t('Measured {0}. Esc removes the ruler.', lengthText(measured)));
    } else {
      this.#show(target, true);
      announcer.showToast(
        target === null
          ? t('Click the first point, or select an item and press M.')
          : t('Click the second point, or select an item and press M.'),
      );
    }
  }

  /** Returns false if there was nothing to clear. */
  clear(): boolean {
    const wasShown = this.#isOpen || this.#measured !== null;
    this.#show(null, false);
    return wasShown;
  }

  async #target(): Promise<TimeWindow | null> {
    const { position, range } = this.#context.store.get();
    if (this.#pointer === null) return position ?? range;
    const timeNs = await snappedTime(this.#context, this.#area, this.#pointer);
    return { fromNs: timeNs, toNs: timeNs };
  }

  #moveTo(pointer: PointerEvent | null): void {
    this.#pointer = pointer;
    if (!this.#isOpen) return;
    this.#target().then((target) => {
      if (this.#isOpen && this.#measured !== null && this.#pointer === pointer) this.#show(extend(this.#measured, target), true);
    }, this.#context.onError);
  }

  #show(measured: TimeWindow | null, isOpen: boolean): void {
    this.#measured = measured;
    this.#isOpen = isOpen;
    this.#layer.classList.toggle('open', isOpen);
    this.#ruler.show(measured, this.#context.store.get().window);
  }
}

/** Measures to the start of the target, or to its end if the ruler starts with it. */
function extend(measured: TimeWindow, target: TimeWindow | null): TimeWindow {
  if (target === null) return measured;
  return { fromNs: measured.fromNs, toNs: target.fromNs === measured.fromNs ? target.toNs : target.fromNs };
}
