// What the page of a timeline shows before its program has started, and after Record More… has added variables.

import { expect, it } from 'vitest';
import { useBrowserPage } from '../support/standIn/browserPage.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';

const view = useBrowserPage();

it('says that it waits for the start, and shows the output to click on in the first run with values', async () => {
  const { page, onPage, shown } = view;
  await page.setViewportSize({ width: 1080, height: 380 });
  const w = openWindow({ onPage, settings: { findings: 'never' } });
  const run = await w.startRun('slow.ts');
  await shown('[data-state=starting]', 'Waiting for the program to start');
  let hasHandedOver = false;
  (await w.timeline()).onDidReceiveMessage(({ kind }) => (hasHandedOver ||= kind === 'handOver'));
  await run.end('words');
  await shown('.view:not([aria-busy]) .details-summary');
  await until(() => hasHandedOver);

  await (await w.startRun('slow.ts')).end('values');
  const output = page.locator('.symptoms .value-link').first();
  await output.waitFor();
  await expect.poll(async () => (await output.boundingBox())!.y).toBeLessThan(360);
});
