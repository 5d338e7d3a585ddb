// Entry point of a page that reads its trace without a worker, so that the URL fragment can choose the language and how the trace loads.

import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { setLocale } from '../../../src/text/translate.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';
import { unpackTrace } from '../../../webview/embeddedTrace.ts';
import { createPageHost } from '../../../webview/host/pageHost.ts';
import { startView } from '../../../webview/start/startView.ts';
import type { PageChoices } from './openRunPage.ts';

const {
  texts = {},
  language = 'en',
  maxRecords,
  hold,
  savedView = null,
} = JSON.parse(decodeURIComponent(location.hash.slice(1))) as PageChoices;
const released = new Promise<void>((resolve) => document.addEventListener('release', () => resolve()));
const reach = async (stage: typeof hold): Promise<void> => (hold === stage ? released : undefined);

document.addEventListener('DOMContentLoaded', async () => {
  setLocale(texts, language);
  const bytes = await unpackTrace(document.getElementById('trace')!.textContent, () => undefined);
  const source = openRun(readRun(new Uint8Array(bytes)), () => reach('rest'), maxRecords)();
  const overview = (): ReturnType<typeof source.overview> => reach('overview').then(source.overview);
  await startView(document.getElementById('root')!, { ...source, overview }, { ...createPageHost(() => []), savedView });
});
