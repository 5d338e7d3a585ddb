// Classifies the height of the window, on which the heights of rows depend.

import type { ViewHeight } from '../../src/layout/rows/rowLayout.ts';

/** As in the panel of VS Code, or in the window of a laptop. */
const low = '(0 < height < 860px)';
const tall = '(height >= 1600px)';

export function currentViewHeight(): ViewHeight {
  return matchMedia(low).matches ? 'low' : matchMedia(tall).matches ? 'tall' : 'normal';
}

export function followViewHeight(onChange: (height: ViewHeight) => void): void {
  for (const query of [low, tall]) matchMedia(query).addEventListener('change', () => onChange(currentViewHeight()));
}
