// Measures the time between two points, each of which is at the pointer or at a selected item.

import type { TimeWindow } from '../../src/layout/timeWindow.ts';
import { spanOf } from '../../src/layout/timeWindow.ts';
import type { Nanoseconds } from '../../src/model/units.ts';
import { formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { timeAt } from '../draw/scale.ts';
import { pickAt } from '../input/pick.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { fractionInLanes, hasAxisChanged, type ViewState } from '../state/viewState.ts';
import type { TimelineArea } from '../view/lanes/timelineArea.ts';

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
      if (hasAxisChanged(now, before)) this.#ruler.show(this.#measured, now);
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

  /** Null unless both points are set. */
  capture(): TimeWindow | null {
    if (this.#isOpen || this.#measured === null) return null;
    const { fromNs, toNs } = this.#measured;
    return { fromNs: Math.min(fromNs, toNs), toNs: Math.max(fromNs, toNs) };
  }

  restore(measured: TimeWindow | null): void {
    this.#show(measured, false);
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
    this.#ruler.show(measured, this.#context.store.get());
  }
}

/** Measures to the start of the target, or to its end if the ruler starts with it. */
function extend(measured: TimeWindow, target: TimeWindow | null): TimeWindow {
  if (target === null) return measured;
  return { fromNs: measured.fromNs, toNs: target.fromNs === measured.fromNs ? target.toNs : target.fromNs };
}

interface Ruler {
  readonly element: HTMLElement;
  /** @param measured - its ends may be in either order; null hides the ruler */
  show(measured: TimeWindow | null, view: ViewState): void;
}

function lengthText(measured: TimeWindow): string {
  return formatDuration(Math.abs(spanOf(measured)));
}

/** The ruler on the timeline: two lines, and the time between them. */
function createRuler(): Ruler {
  const label = element('span');
  const ruler = element('div', { class: 'ruler', hidden: true }, label);
  return {
    element: ruler,
    show(measured, view) {
      ruler.hidden = measured === null;
      if (measured === null) return;
      const [from, to] = [measured.fromNs, measured.toNs].map((timeNs) => fractionInLanes(view, timeNs)).sort((a, b) => a - b);
      // An end that is out of view stays just outside, so that the label is in the middle of the visible part.
      const [left, right] = [Math.max(from, -0.01), Math.min(to, 1.01)];
      ruler.hidden = left > right;
      ruler.style.setProperty('--left', `${left * 100}cqw`);
      ruler.style.setProperty('--width', `${(right - left) * 100}cqw`);
      label.textContent = lengthText(measured);
    },
  };
}

const reachPixels = 8;

/**
 * Moves a point of a measurement to the start or end of an item near the pointer.
 * Asks the source for the times of the item, because those in a tile are only as exact as a pixel.
 */
async function snappedTime({ source, store }: ViewContext, { lanes, tiles }: TimelineArea, pointer: MouseEvent): Promise<Nanoseconds> {
  const { left, top } = lanes.timeline.getBoundingClientRect();
  const scale = lanes.scale();
  const timeNs = timeAt(scale, pointer.clientX - left);
  const tile = tiles.tileFor(store.get().generation);
  const pick = tile === null ? null : pickAt(tile, scale, pointer.clientX - left, pointer.clientY - top);
  if (pick === null) return timeNs;
  const { fromNs, toNs } = await source.locate(pick);
  const edgeNs = timeNs < (fromNs + toNs) / 2 ? fromNs : toNs;
  return Math.abs(edgeNs - timeNs) <= reachPixels * scale.nsPerPixel ? edgeNs : timeNs;
}
