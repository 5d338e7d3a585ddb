// The legend of the timeline: a sample of each symbol, drawn with the same functions as the timeline.

import { t } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import { createCanvasRenderer } from '../../draw/renderer.ts';
import type { Theme } from '../../theme/theme.ts';
import { createDialog } from '../dialogs.ts';
import { type LegendEntry, legendSections } from './legendEntries.ts';
import { emptyTile, sampleWidth } from './sampleTiles.ts';

const height = 36;
const oneRow = [{ y: 0, height, barTop: 10, barHeight: 16 }];

/** The legend as a dialog; call `paint` when it opens, and whenever the theme changes. `getHue`: that of the user's bars. */
export function createLegend(getHue: () => number): { readonly dialog: HTMLDialogElement; paint(theme: Theme): void } {
  const body = element('div', { class: 'legend' });
  return {
    dialog: createDialog(t('Legend'), body),
    paint(theme) {
      const shown = withFirstHue(theme, getHue());
      body.replaceChildren(...legendSections().map(([heading, entries]) => createSection(heading, entries, shown)), stepsSection());
    },
  };
}

function stepsSection(): HTMLElement {
  const sentences = [
    t('A solid bar runs, a pale one waits, and a hatched one is ready.'),
    t('The row of a thread names the queue that ran each step. A red frame marks the steps of a race, and a dashed arrow wakes a call.'),
  ];
  return element('section', {}, element('h2', {}, t('Steps')), element('p', {}, sentences.join(' ')));
}

/** The samples have the first hue, so it trades places with that of the bars. */
function withFirstHue(theme: Theme, hue: number): Theme {
  return { ...theme, hues: theme.hues.with(0, theme.hues[hue]).with(hue, theme.hues[0]) };
}

function createSection(heading: string, entries: readonly LegendEntry[], theme: Theme): HTMLElement {
  const flagOf = ({ flag }: LegendEntry): HTMLElement | null =>
    flag === undefined ? null : element('span', { class: 'finding-number', 'aria-hidden': 'true' }, flag);
  const items = entries.map((entry) => element('li', {}, createSample(entry, theme), flagOf(entry), entry.meaning));
  return element('section', {}, element('h2', {}, heading), element('ul', {}, ...items));
}

function createSample(entry: LegendEntry, theme: Theme): HTMLCanvasElement {
  const [canvas, top] = [element('canvas', { 'aria-hidden': 'true' }), element('canvas')];
  const scale = { fromNs: 0, nsPerPixel: 1, width: sampleWidth, height, scrollTop: 0, rows: entry.rows ?? oneRow };
  const renderer = createCanvasRenderer(canvas, top);
  renderer.resize(sampleWidth, height);
  renderer.drawScene({ background: { rows: [], grid: [] }, tile: { ...emptyTile, ...entry }, selectedMessages: new Set() }, scale, theme);
  const causes = { boxes: [], segments: [], markers: [], ...entry.causes };
  renderer.drawFocus({ causes, selected: null, range: null, cursorNs: null, ...entry.focus }, scale, theme);
  canvas.getContext('2d')!.drawImage(top, 0, 0, sampleWidth, height);
  return canvas;
}
