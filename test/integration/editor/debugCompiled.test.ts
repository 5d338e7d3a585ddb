// Debug Current File for TypeScript that the tracer compiles to CommonJS.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

const folder = join(workspace, 'compiled');
const files = {
  'package.json': '{}',
  'tsconfig.json': '{"compilerOptions":{"module":"commonjs","experimentalDecorators":true}}',
  'service.ts': `import { setTimeout } from 'node:timers/promises';
const marked = (_: unknown) => {};
@marked
class Service {
  async start(): Promise<void> {
    await setTimeout(20);
    console.log('require:', typeof require);
  }
}
new Service().start();
`,
};

let workbench: Workbench;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  mkdirSync(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  await workbench.open('service.ts');
});
afterAll(() => rmSync(folder, { recursive: true }));

it('stops at a breakpoint in the source, and the timeline shows its task', async () => {
  await toggleBreakpoint(workbench, 7);
  await workbench.begin('traceConcurrency.debugCurrentFile');
  const timeline = await workbench.timeline('.debug-bar li:first-child:has-text("Service.start")');
  await timeline.getByRole('group', { name: 'Paused thread' }).filter({ hasText: 'service.ts:7' }).waitFor();
  await workbench.page.locator('.debug-call-stack .monaco-list-row', { hasText: /service\.ts\s*7:5/ }).waitFor();
  await workbench.takeScreenshot('debug-compiled');
  await toggleBreakpoint(workbench, 7);
  await workbench.page.locator('.part.statusbar').press('F5');
  await waitFor(() => tracesIn(workspace).length === 1, 'the trace');
  const { trace } = loadTrace(join(workspace, '.trace-concurrency', tracesIn(workspace)[0]));
  expect(trace.strings).toContainEqual(expect.stringContaining('require: function'));
});
