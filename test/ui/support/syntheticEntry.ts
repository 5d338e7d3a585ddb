// Entry point of the page for tests of the view with a synthetic trace. The URL fragment selects its contents.

import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { setLocale, type Translations } from '../../../src/text/translate.ts';
import { createPageHost } from '../../../webview/pageHost.ts';
import { startView } from '../../../webview/view/startView.ts';
import { createSyntheticSource } from './syntheticSource.ts';

const chosen = new URLSearchParams(location.hash.slice(1));
setLocale(JSON.parse(chosen.get('texts') ?? '{}') as Translations, chosen.get('language') ?? 'en');
const source = createSyntheticSource({
  slicesPerRow: Number(chosen.get('slices') ?? 24),
  failed: chosen.has('failed'),
  gaps: chosen.has('gaps') ? ['Thread worker 2 was killed; at most 512 of its last records are missing.'] : [],
  empty: chosen.has('empty'),
});
/** With the parameter `held`, opening the trace waits until Enter is pressed. */
const overview = async (): ReturnType<typeof source.overview> => {
  if (chosen.has('held'))
    await new Promise((resolve) => document.addEventListener('keydown', ({ key }) => key === 'Enter' && resolve(null)));
  const opened = await source.overview();
  const half = opened.durationNs / 2;
  return chosen.has('long')
    ? { ...opened, excerpt: { fromNs: loadedHalf * half, toNs: (loadedHalf + 1) * half, runNs: opened.durationNs } }
    : opened;
};
/** With the parameter `long`, one half of the run is loaded at a time, first the second one. */
let loadedHalf = 1;
const load = async (atNs: number): ReturnType<typeof source.load> => {
  const { durationNs } = await source.overview();
  const half = atNs < durationNs / 2 ? 0 : 1;
  if (half === loadedHalf) return null;
  loadedHalf = half;
  return defaultRowOptions;
};
void startView(
  document.getElementById('root')!,
  { ...source, overview, load },
  createPageHost(() => []),
);
