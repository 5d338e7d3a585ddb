// The choice of the clocks that the diagram writes below its events.

import { clockSpacing } from '../../src/layout/diagram/drawClocks.ts';
import { t, translatable } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { tooltipOf } from '../input/commands.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import type { DiagramCanvas } from './diagramCanvas.ts';
import type { DiagramControl } from './diagramControl.ts';

const choices = [
  { title: translatable('Off'), showsClocks: false, usesLamport: false },
  { title: translatable('Vector'), showsClocks: true, usesLamport: false },
  { title: translatable('Lamport'), showsClocks: true, usesLamport: true },
] as const;

interface ClockChoice {
  readonly element: HTMLElement;
  /** Hides the clocks, or shows vector clocks. */
  toggle(): void;
}

/** In logical time, a choice also zooms in until each event has room for its clock. */
export function createClockChoice(
  { announcer }: ViewContext,
  control: DiagramControl,
  canvas: DiagramCanvas,
  zoom: (factor: number) => void,
): ClockChoice {
  const choose = async (at: number): Promise<void> => {
    const { showsClocks, usesLamport } = choices[at];
    await control.reload({ showsClocks, usesLamport });
    if (!showsClocks) return;
    const state = control.store.get();
    const { fromX, toX, left, width, rows, clockLength } = canvas.frameOf(state);
    if (rows > 0 && clockLength === 0) announcer.showToast(t('Too many nodes to write all clocks. Select an event.'));
    const factor = (width - left) / (toX - fromX) / clockSpacing(state.slice?.dots ?? []);
    if (state.options.axis === 'logical' && factor < 1) zoom(factor);
  };
  const list = element('select', { 'aria-label': t('Clocks') }, ...choices.map(({ title }) => element('option', {}, t(title))));
  list.addEventListener('change', () => void choose(list.selectedIndex));
  control.store.subscribe(({ options }, before) => {
    if (options === before.options) return;
    list.selectedIndex = choices.findIndex((each) => each.showsClocks === options.showsClocks && each.usesLamport === options.usesLamport);
  });
  return {
    element: element('label', { class: 'clock-choice', title: tooltipOf('clocks') }, t('Clocks'), list),
    toggle: () => void choose(control.store.get().options.showsClocks ? 0 : 1),
  };
}
