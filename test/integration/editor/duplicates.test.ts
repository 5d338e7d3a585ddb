// Find a Failure duplicates the requests of a run: its question, the report, and the picture of the race.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runFile, useSharedWorkbench, waitForRunsToEnd, workspace } from '../../support/vscode/sharedWorkbench.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

/** Gets a letter for each start of the program, also in a copy of the folder. */
const starts = join(workspace, 'starts');

// Statements of SQLite can't be held, so in the second run the first copy waits for the other one.
const shop = `const { appendFileSync, readFileSync } = require('node:fs');
const db = new (require('node:sqlite').DatabaseSync)(':memory:');
db.exec('CREATE TABLE users (name TEXT)');
appendFileSync(${JSON.stringify(starts)}, 'x');
let missing = readFileSync(${JSON.stringify(starts)}).length;
const all = Promise.withResolvers();
async function signUp(request, response) {
  if (db.prepare('SELECT name FROM users WHERE name = ?').get('ann')) return response.writeHead(409).end();
  if (--missing === 0) setImmediate(all.resolve);
  await all.promise;
  db.prepare('INSERT INTO users (name) VALUES (?)').run('ann');
  response.writeHead(201).end();
}
const server = require('node:http').createServer(signUp).listen(0, '127.0.0.1', async () => {
  const post = () => fetch('http://127.0.0.1:' + server.address().port + '/users', { method: 'POST' });
  await post();
  await post();
  server.close();
});
`;

let workbench: Workbench;

useSharedWorkbench((shared) => {
  workbench = shared;
});

function readProblems(): Promise<string[]> {
  return workbench.evaluate(({ languages }) =>
    languages.getDiagnostics().flatMap(([file, all]) => all.map(({ range, message }) => `${file.path}:${range.start.line + 1} ${message}`)),
  );
}

it('Find a Failure duplicates requests only if the user agrees, and shows the report, the line and the picture of the race', async () => {
  const { page } = workbench;
  const dialog = page.locator('.monaco-dialog-box', { hasText: /three times\?.*payments and emails/s });
  async function answer(button: string): Promise<void> {
    await page.locator('.quick-input-list .monaco-list-row:visible', { hasText: 'Duplicate Requests…' }).click();
    await dialog.getByRole('button', { name: button }).click();
    await dialog.waitFor({ state: 'detached' });
  }

  writeFileSync(join(workspace, 'shop.cjs'), shop);
  await runFile(workbench, 'shop.cjs');
  await workbench.timeline('.status .outcome');
  await waitForRunsToEnd(workbench);

  await Promise.all([workbench.execute('traceConcurrency.findFailure'), answer('Cancel')]);
  expect(readFileSync(starts, 'utf8')).toBe('x');

  await Promise.all([workbench.execute('traceConcurrency.findFailure'), answer('Duplicate Requests')]);
  const timeline = await workbench.timeline('.view:has-text("POST /users has a race")');
  await timeline.getByRole('button', { name: 'All lanes' }).waitFor();
  await expect.poll(() => timeline.locator('.labels .row', { hasText: /signUp #[12]/ }).count()).toBe(2);
  await expect.poll(readProblems).toContainEqual(expect.stringMatching(/shop\.cjs:11 POST \/users has a race/));

  const report = await workbench.timeline('body:has-text("Found a race.")');
  await report
    .getByRole('link', {
      name: 'Two concurrent requests returned 201 and 201, and inserted a row each. A third, sent later, returned 409.',
    })
    .click();
  await page.locator('.tab.active[data-resource-name="shop.cjs"]').waitFor();
  await page.locator('.statusbar-item', { hasText: 'Ln 11, Col' }).waitFor();
  await workbench.takeScreenshot('duplicates');
});
