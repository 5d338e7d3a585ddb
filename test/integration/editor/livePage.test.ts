// The timeline's page on live clusters and runs, in a browser, with the extension in the stand-in for VS Code.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { chooseFromMenu } from '../../support/pageMenus.ts';
import { useBrowserPage } from '../../support/standIn/browserPage.ts';
import { openWindow } from '../../support/standIn/openWindow.ts';
import { until } from '../../support/standIn/prompts.ts';
import { root } from '../../support/standIn/workspace.ts';

const view = useBrowserPage();
const { onPage, shown, press } = view;
let page: Page;
beforeAll(() => {
  page = view.page;
});

it('takes a program step by step, loses a message in a replay, and loses it again with Run Again', async () => {
  const files = { 'mailboxes.cjs': readFileSync(join(root, 'test/fixtures/mailboxes.cjs'), 'utf8') };
  const w = openWindow({ onPage, files, isLive: true, settings: { findings: 'never', instances: ['Member'] } });
  await w.edit('mailboxes.cjs');
  const done = w.execute('runStepByStep');
  await w.answer('Select the cluster', 'mailboxes.cjs');
  await w.answer('Invariants of', ['Write another invariant…']);
  await w.answer('Select an example', 'at most one role=leader');
  await w.answer('Replace the variables', 'at most one role=leader');
  await press('Wait for a Message');
  const pending = page.getByText('beat from Member 1 to Member 2');
  await pending.waitFor();
  await page.locator('.message-names li', { hasText: 'beat' }).waitFor({ state: 'attached' });
  await press('Deliver');
  await pending.waitFor({ state: 'detached' });
  await press('Wait 100 ms');
  await press('End and Save');
  await done;
  expect(w.result().text).toContain('This run does not fail.');
  await shown('.status:visible', 'simulated run');
  const search = page.getByRole('searchbox', { name: 'Find a name, node or mark' });
  await search.fill('Member 1 beat');
  await search.press('Enter');
  await page.getByText('Replay with a fault').waitFor();
  await page.locator('.diagram').press('ContextMenu');
  await page.getByRole('button', { name: 'Replay with a Fault: Lose' }).click();
  await shown('.faults', 'sends beat to Member 2, and it is lost');
  await page.getByRole('heading', { name: 'The invariant "at most one role=leader" is violated.' }).waitFor();
  const replays = () => readdirSync(w.path('.trace-concurrency')).filter((name) => name.endsWith('.schedule.json')).length;
  const shownBefore = w.panelView().webview.html;
  await press('Run Again');
  await expect.poll(() => w.panelView().webview.html).not.toBe(shownBefore);
  expect(replays()).toBe(3);
  expect(w.result().text).toMatch(/This run fails.*it is lost/s);
});

it('shows a live cluster with the invariants beside it, kills and restarts a node, and stops it', async () => {
  const files = {
    'pair/invariants.cjs': 'exports.oneNode = (nodes) => Object.keys(nodes).length < 2;',
    'pair/peer.cjs': `require('node:diagnostics_channel').channel('trace-concurrency').publish({ state: { role: 'leader' } });
const { port1, port2 } = new MessageChannel();
port2.on('message', () => {});
port1.postMessage({ type: 'vote', term: 2 });`,
  };
  const clusters = [{ name: 'pair', start: ['node peer.cjs 1', 'node peer.cjs 2'], cwd: 'pair' }];
  const w = openWindow({ onPage, files, isLive: true, settings: { clusters, heapSnapshot: false, valueFields: ['term'] } });
  await Promise.all([w.execute('runCluster'), w.answer('Select the cluster', 'pair')]);
  await shown('.violated', 'oneNode');
  await page.getByText('these values of messages: term.').waitFor({ state: 'attached' });
  for (const [action, result] of [
    ['Kill', 'went down'],
    ['Restart', 'came back'],
  ]) {
    await press('Kill or restart peer 2');
    await page.locator('.menu:popover-open').getByRole('button', { name: action }).click();
    await page.getByRole('button', { name: `peer 2 ${result}` }).waitFor();
  }
  await press('Stop');
  await shown('.cut-table');
  await until(() => w.contexts['completed.cluster']);
});

it('takes a closer look at a live run', async () => {
  const w = openWindow({ onPage, isLive: true, settings: { level: 'watch', heapSnapshot: false } });
  await w.execute('runCurrentFile', w.uri('slow.ts'));
  await shown('.labels .row', 'step');
  await chooseFromMenu(page, 'Record More…');
  await w.answer('Record More', 'Full detail for');
  await page.locator('.labels .row', { hasText: 'main thread' }).click();
  await shown('.properties', /level watch, sampled to 10\.0 ms, starting at .*; full detail on demand, starting at/);
  writeFileSync(w.path('enough'), '');
  await shown('.status .outcome');
});

it('shows a deadlock while its program runs, like the Problems panel', async () => {
  const files = { 'transfers.mjs': readFileSync(join(root, 'test/programs/running/transfers.mjs'), 'utf8') };
  const w = openWindow({ onPage, files, isLive: true, settings: { heapSnapshot: false } });
  await w.execute('runCurrentFile', w.uri('transfers.mjs'));
  await shown('.finding:visible', 'Deadlock: 2 calls of transfer');
  await page.locator('.waiting', { hasText: /2 calls of transfer have waited .* at transfers.mjs:20/ }).waitFor({ state: 'attached' });
  await expect.poll(() => w.problems('transfers.mjs')).toContainEqual(expect.stringMatching(/^20 Deadlock/));
  await shown('.status .recording');
});
