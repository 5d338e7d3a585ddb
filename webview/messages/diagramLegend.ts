// The legend of the Messages view.

import { legendEntries, legendHeadings } from '../../src/layout/diagram/legendEntries.ts';
import { drawSample, type Scene, sampleSize } from '../../src/layout/diagram/legendScenes.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { paintShapes } from '../draw/paintShapes.ts';
import { context2d, resizeCanvas } from '../draw/renderer.ts';
import { showDialog } from '../panels/dialogs.ts';
import type { Theme } from '../theme/theme.ts';

export function showLegend(theme: Theme): void {
  const sections = Object.entries(legendHeadings).map(([id, heading]) => {
    const items = Object.values(legendEntries)
      .filter(({ section }) => section === id)
      .map(({ name, detail, scene }) =>
        element(
          'li',
          {},
          createSample(scene, theme),
          element('span', {}, element('b', {}, t(name)), ' ', detail === undefined ? null : t(detail)),
        ),
      );
    return element('section', {}, element('h2', {}, t(heading)), element('ul', {}, ...items));
  });
  const strip = t('In the strip above the diagram, a bar is an unusual state, a red line is a fault, and the frame is the part in view.');
  showDialog(t('Legend'), element('div', { class: 'legend signs' }, ...sections, element('p', { class: 'dim' }, strip)));
}

function createSample(scene: Scene, theme: Theme): HTMLCanvasElement {
  const ctx = context2d(element('canvas', { 'aria-hidden': 'true' }), {});
  const { shapes, middleY } = drawSample(scene);
  resizeCanvas(ctx, sampleSize.width, sampleSize.height);
  ctx.translate(0, sampleSize.height / 2 - middleY);
  paintShapes(ctx, shapes, theme);
  return ctx.canvas;
}
