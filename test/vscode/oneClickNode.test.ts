// The offer of a supported Node.js, when the one in the settings is too old.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { configure, useSharedWorkbench, workspace } from '../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';
import type { Workbench } from '../support/vscode/workbench.ts';
import { tracesIn } from '../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

it('one click replaces a Node.js that is too old, names the new one, and runs the program', async () => {
  const old = join(workspace, 'old-node');
  writeFileSync(old, '#!/bin/sh\necho v20.11.0\n', { mode: 0o755 });
  await configure(workbench, { 'traceConcurrency.node': old });
  await workbench.open('two words.ts');
  await workbench.command('Trace Concurrency: Run Current File');
  await workbench.page.locator('.notification-toast .monaco-button', { hasText: /^Use Node\.js \d/ }).click();
  await workbench.waitForNotification('Traced programs now run with Node.js');
  await waitFor(() => tracesIn(workspace).length === 1, 'the trace');
  expect(readFileSync(join(workspace, '.vscode', 'settings.json'), 'utf8')).not.toContain(old);
});
