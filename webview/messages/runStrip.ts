// The loaded run in real time, above the diagram: who was in an unusual state, the faults, and the part that is in view.

import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { cssHue } from '../theme/theme.ts';
import type { CurrentTrace } from '../view/currentTrace.ts';
import { type DiagramControl, timesInView } from './diagramControl.ts';

/** More lanes share the height of so many, and have their texts only as tooltips. */
const maxLabeledLanes = 3;
const laneHeight = 15;

export function createRunStrip(control: DiagramControl, trace: CurrentTrace): HTMLElement {
  const label = element('span', {}, t('Whole run'));
  const track = element('div', { class: 'track' });
  const box = element('span', { class: 'in-view' });
  const place = (part: HTMLElement, fromNs: number, toNs: number): HTMLElement => {
    const whole = control.store.get().diagram!;
    const share = (ns: number): number => Math.max(0, Math.min(100, (100 * (ns - whole.fromNs)) / (whole.toNs - whole.fromNs)));
    Object.assign(part.style, { left: `${share(fromNs)}%`, width: `${share(toNs) - share(fromNs)}%` });
    return part;
  };
  control.store.subscribe((now, before) => {
    const { diagram } = now;
    if (diagram === null) return;
    if (diagram !== before.diagram) {
      const isWhole = trace.overview.excerpt === null && !diagram.isPartial;
      label.textContent = isWhole ? t('Whole run') : t('Loaded part');
      const lanes = Math.max(1, ...diagram.highlights.map(({ lane }) => lane + 1));
      track.style.minHeight = `${Math.min(lanes, maxLabeledLanes) * laneHeight}px`;
      const highlights = diagram.highlights.map(({ fromNs, toNs, text, hue, lane }) => {
        const words = lanes > maxLabeledLanes ? [] : text.split(/ (?=· )/).map((each) => element('span', {}, each));
        const part = place(element('span', { class: 'highlight', title: text }, ...words), fromNs, toNs);
        Object.assign(part.style, { background: cssHue(hue, 'waiting'), top: `${(100 * lane) / lanes}%`, height: `${94 / lanes}%` });
        return part;
      });
      track.replaceChildren(...highlights, ...diagram.faults.map((atNs) => place(element('span', { class: 'fault' }), atNs, atNs)), box);
    }
    const { fromNs, toNs } = timesInView(now);
    box.hidden = Number.isNaN(fromNs);
    if (!box.hidden) place(box, fromNs, toNs);
  });
  track.addEventListener('click', ({ clientX }) => {
    const [{ diagram }, { left, width }] = [control.store.get(), track.getBoundingClientRect()];
    if (diagram !== null)
      void control.select({ kind: 'time', at: diagram.fromNs + ((clientX - left) / width) * (diagram.toNs - diagram.fromNs) });
  });
  // The keys that pan and find lead to the same places.
  return element('div', { class: 'run-strip', 'aria-hidden': 'true' }, label, track);
}
