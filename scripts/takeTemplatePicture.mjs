// Takes the picture for the README of a template: the timeline of its `npm start`, one row for each thread.
// node scripts/takeTemplatePicture.mjs actors             shows the whole run
// node scripts/takeTemplatePicture.mjs rpc placeOrder     shows the time in which the tasks of this name ran

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { ensureChromium } from './ensureChromium.mjs';

const [, , name, task] = process.argv;
const template = resolve('src/templates', name);
const { start } = JSON.parse(readFileSync(join(template, 'template.json'), 'utf8'));
const folder = mkdtempSync(join(tmpdir(), 'template-picture-'));
const page = join(folder, 'timeline.html');
const project = join(folder, name);
const runCommandLine = (cwd, ...args) =>
  execFileSync(process.execPath, [resolve('dist/cli.cjs'), ...args], { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
runCommandLine(folder, 'new', name, project);
runCommandLine(project, 'run', '--quiet', '--html', page, start);

const browser = await chromium.launch({ executablePath: ensureChromium(), args: ['--no-sandbox', '--disable-gpu'] });
const view = await browser.newPage({ viewport: { width: 1200, height: 1100 }, colorScheme: 'dark' });
await view.goto(pathToFileURL(page).href);
await view.locator('.view:not([aria-busy])').waitFor();
if (task) await zoomTo(task);
const shown = view.locator('.labels [data-kind=thread]');
await view.evaluate(() => document.activeElement?.blur());
await view.mouse.move(600, 1080);
await view.waitForTimeout(500);
const axisTop = (await view.locator('.axis').boundingBox()).y;
const boxes = await Promise.all((await shown.all()).map((row) => row.boundingBox()));
const bottom = Math.max(...boxes.map(({ y, height }) => y + height));
const picture = await view.screenshot({ clip: { x: 0, y: axisTop, width: 1200, height: bottom - axisTop } });
writeFileSync(join(template, 'timeline.webp'), await toWebp(picture));
await browser.close();
rmSync(folder, { recursive: true });

async function zoomTo(name) {
  await view.keyboard.press('/');
  await view.keyboard.type(name);
  await view.waitForTimeout(700);
  for (const key of ['Enter', 'Escape', 'f']) {
    await view.keyboard.press(key);
    await view.waitForTimeout(300);
  }
  await view.mouse.move(100, 300);
  await view.mouse.wheel(0, -10_000);
  await view.waitForTimeout(500);
}

/** A third of the size of the PNG: templates are part of the extension. */
async function toWebp(png) {
  const bytes = await view.evaluate(
    async (source) => {
      const image = new Image();
      image.src = source;
      await image.decode();
      const canvas = new OffscreenCanvas(image.width, image.height);
      canvas.getContext('2d').drawImage(image, 0, 0);
      const blob = await canvas.convertToBlob({ type: 'image/webp', quality: 0.85 });
      return [...new Uint8Array(await blob.arrayBuffer())];
    },
    `data:image/png;base64,${png.toString('base64')}`,
  );
  return Buffer.from(bytes);
}
