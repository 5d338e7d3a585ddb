// A live view keeps its list of requests when a race is found, and when the server ends.

import { expect, it, onTestFinished } from 'vitest';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { LiveTrace } from '../../src/viewmodel/live/liveTrace.ts';
import { recordSource } from '../e2e/support/record.ts';
import { buildLivePage, openLive, timing } from './support/openLive.ts';
import { createUiFixture, waitForPaint } from './support/openPage.ts';

const source = `import { createServer } from 'node:http';
const both = Promise.withResolvers();
let visits = 0, arrived = 0;
const server = createServer(async function visit(request, response) {
  if (++arrived === 2) both.resolve();
  const seen = visits;
  await both.promise;
  visits = seen + 1;
  response.setHeader('connection', 'close').on('close', () => server.close()).end();
}).listen(0, '127.0.0.1', () => console.log(server.address().port));`;

it('a race does not take the place of the requests', async () => {
  const onOutput = (port: string): void => {
    for (const path of ['a', 'b']) void fetch(`http://127.0.0.1:${port.trim()}/${path}`);
  };
  const { manifest, threads } = readRecordedRun((await recordSource('server.mjs', source, [], { onOutput })).trace);
  const { ended: _, ...running } = manifest;
  const live = new LiveTrace(running, timing);
  for (const [thread, { frames }] of threads.entries()) live.push(String(thread), frames);
  const fixture = await createUiFixture();
  onTestFinished(() => fixture.stop());
  const { page } = await openLive(fixture, await buildLivePage(fixture.folder), live, { opensOnFinding: true });
  await page.getByText('An update of visits was lost').filter({ visible: true }).first().waitFor();
  live.end(manifest, new Map());
  await page.getByText('errors found').first().waitFor();
  await expect.poll(() => page.locator('[data-page=run]').textContent()).not.toContain('so far');
  await waitForPaint(page);
  expect([await page.locator('.view.own-lanes').count(), await page.getByRole('treeitem', { name: /GET \// }).count()]).toEqual([0, 2]);
});
