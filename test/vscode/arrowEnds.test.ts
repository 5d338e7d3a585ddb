// A double click on an arrow of the swim-lanes opens the code at its nearer end.

import { copyFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { record } from '../e2e/support/record.ts';
import { useBrowserPage } from '../support/standIn/browserPage.ts';
import { openWindow } from '../support/standIn/openWindow.ts';

const view = useBrowserPage();
const files = {
  '.vscode/launch.json': JSON.stringify({ configurations: [{ skipFiles: ['**/bus.cjs'] }] }),
  'bus.cjs': `exports.send = (port, type) => port.postMessage({ type });
exports.listen = (port, handlers) => port.on('message', ({ type }) => { handlers[type](); port.close(); });`,
  'main.cjs': `async function order(worker) {
  require('./bus.cjs').send(worker, 'toast');
}
order(new (require('node:worker_threads').Worker)('./cook.cjs'));`,
  'cook.cjs': `require('./bus.cjs').listen(require('node:worker_threads').parentPort, {
  tea() {},
  toast() {},
});`,
};

/** In the middle of its lane. */
const barHeight = 20;

/** `part`: of the selected arrow, whose time the ruler spans. */
async function doubleClickAt(part: number): Promise<void> {
  const { page } = view;
  const at = { x: 0, y: 0 };
  const hover = async (): Promise<string> => {
    const ruler = await page.locator('.ruler').boundingBox();
    const from = await page.locator('.labels .row', { hasText: 'order' }).boundingBox();
    const to = await page.locator('.labels .row', { hasText: 'port.on' }).boundingBox();
    const fromY = from.y + (from.height + barHeight) / 2;
    at.x = ruler.x + ruler.width * part;
    at.y = fromY + (to.y + (to.height - barHeight) / 2 - fromY) * part;
    await page.mouse.move(at.x, at.y);
    return page.locator('.timeline').getAttribute('class');
  };
  await expect.poll(hover).toMatch(/\bover\b/);
  await page.mouse.dblclick(at.x, at.y);
}

it('the tail of an arrow opens the call, and its head opens the handler', async () => {
  const { page, onPage } = view;
  const w = openWindow({ onPage, files, settings: { findings: 'never' } });
  const { trace } = await record(['--level', 'full', 'main.cjs'], { node: process.execPath, cwd: w.folder });
  copyFileSync(trace, w.path('run.ctrace'));
  await w.vscode.commands.executeCommand('vscode.open', w.uri('run.ctrace'));
  await page.getByRole('combobox').fill('kind:message toast');
  await page.getByRole('option').last().click();
  await page.getByRole('button', { name: 'Clear the filter' }).click();
  await view.shown('[data-page=selection]', 'cook.cjs:3');
  for (const key of ['m', 'm']) await page.locator('.timeline').press(key);
  await doubleClickAt(0.1);
  await expect.poll(w.cursor).toBe('main.cjs:2');
  await doubleClickAt(0.9);
  await expect.poll(w.cursor).toBe('cook.cjs:3');
});
