// The pictures of the how-tos: the first screen of each run, or the dialog that its guide is about.

import { chooseAxis, chooseFromMenu } from '../../test/support/pageMenus.ts';
import { recordFlight, recordGuide, recordMachines, recordTutorial } from './recordings.mjs';
import { openTimeline, pressKeys, takeScreenshot } from './timelinePage.mjs';

const width = 1200;
const recordTests = (name, file, variables) => recordGuide(name, ['--', process.execPath, '--test', file], variables);

function firstScreen(record, height = 260) {
  return async (browser) => takeScreenshot(await openTimeline(browser, await record(), { width, height }));
}

async function showMachines(browser) {
  const page = await openTimeline(browser, await recordMachines(), { width, height: 300 });
  await page.locator('.timeline').press('t');
  return takeScreenshot(page);
}

async function showAbandoned(browser) {
  const page = await openTimeline(browser, recordGuide('abandoned', ['booking.mjs']), { width, height: 300 });
  await chooseAxis(page, 'Time');
  return takeScreenshot(page);
}

async function showExport(browser) {
  const page = await openTimeline(browser, recordGuide('slow', ['cart.mjs']), { width, height: 380 });
  await page.locator('.timeline').press('Shift+E');
  return takeScreenshot(page);
}

async function showComparison(browser) {
  const page = await openTimeline(browser, recordTests('pass', 'account.test.mjs'), { width, height: 520 });
  await chooseFromMenu(page, 'Compare traces…');
  await page.locator('dialog input[type=file]').setInputFiles(recordTests('fail', 'account.test.mjs', { CHECK_MS: '150' }));
  await page.locator('.comparison li').first().waitFor();
  return takeScreenshot(page);
}

async function showFailedRequest(browser) {
  const page = await openTimeline(browser, recordGuide('failed', ['server.mjs']), { width: 1400, height: 620 });
  await pressKeys(page, 'n');
  return takeScreenshot(page);
}

export const guidePictures = {
  'docs/guides/abandoned': showAbandoned,
  'docs/guides/diff': showComparison,
  'docs/guides/exit': firstScreen(() => recordGuide('exit', ['save.mjs'])),
  'docs/trust/export': showExport,
  'docs/guides/failed': showFailedRequest,
  'docs/guides/hang': firstScreen(() => recordGuide('hang', ['bank.mjs'])),
  'docs/guides/machines': showMachines,
  'docs/guides/memory': firstScreen(() => recordGuide('memory', ['--level', 'full', 'prices.mjs']), 320),
  'docs/guides/production': firstScreen(recordFlight, 320),
  'docs/guides/race': firstScreen(() => recordTutorial('send-each-request-twice', 'users.ctrace')),
  'docs/guides/slow': firstScreen(() => recordGuide('slow', ['cart.mjs']), 380),
  'docs/guides/test': firstScreen(() => recordTests('test', 'cart.test.mjs')),
};
