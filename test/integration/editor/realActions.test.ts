// The dialog with which a search asks before it repeats a real action.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

let workbench: Workbench;

useSharedWorkbench((shared) => {
  workbench = shared;
});

it('Enter in the dialog stops the search', async () => {
  // A run works in a copy of the workspace, so this path is outside its copy.
  const ledger = join(workspace, 'ledger.txt');
  writeFileSync(ledger, '');
  writeFileSync(join(workspace, 'pay.cjs'), `setTimeout(() => require('node:fs').appendFileSync(${JSON.stringify(ledger)}, 'x'), 1);`);
  await workbench.open('pay.cjs');
  const searched = workbench.execute('traceConcurrency.findFailure');

  await workbench.page.locator('.monaco-dialog-box', { hasText: /Repeat real actions in every run\?.*ledger\.txt/s }).waitFor();
  await workbench.takeScreenshot('real-actions');
  await workbench.page.keyboard.press('Enter');
  await searched;
  expect(readFileSync(ledger, 'utf8')).toBe('x');
});
