// A simulated cluster in the editor: step by step, again with another fault, and the stored result of a search.

import { cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { root } from '../../support/vscode/server.ts';
import { closeEditors, configure, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { withStoredSearch } from '../../support/vscode/storedSearch.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 5 * timeoutMs, hookTimeout: 3 * timeoutMs });

const traces = join(workspace, '.trace-concurrency');
let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

/** Chooses the cluster, and then its invariant, which is remembered from then on. */
async function start(command: string, isFirst: boolean, name = 'takeover'): Promise<void> {
  const input = workbench.page.locator('.quick-input-widget');
  await workbench.chooseFromRunsMenu(command);
  await input.getByText(name, { exact: true }).click();
  await input.getByText(`Invariants of ${name}`).waitFor();
  if (isFirst) await input.getByText('at most one role=leader…').click();
  await workbench.takeScreenshot('faults-invariants');
  await input.getByRole('button', { name: 'OK' }).click();
  if (!isFirst) return;
  await input.getByText('Replace the variables').waitFor();
  await input.locator('.quick-input-box input').press('Enter');
}

it('a cluster is taken step by step, runs again without a message, and is broken by a search', async () => {
  mkdirSync(join(workspace, 'takeover'));
  cpSync(join(root, 'test/fixtures/takeover.cjs'), join(workspace, 'takeover/takeover.cjs'));
  const cluster = { name: 'takeover', start: ['node takeover.cjs 0', 'node takeover.cjs 1'], cwd: 'takeover' };
  await configure(workbench, { 'traceConcurrency.clusters': [cluster], 'traceConcurrency.explore.runs': 10 });

  await start('Run Step by Step…', true);
  const steps = await workbench.timeline('.step-buttons');
  const press = (name: string): Promise<void> => steps.getByRole('button', { name, exact: true }).click();
  await press('Wait for a Message');
  await steps.getByText('beat from takeover 0 to takeover 1').waitFor();
  await steps.locator('.message-names li', { hasText: 'beat' }).waitFor();
  await workbench.takeScreenshot('faults-steps');
  await press('Deliver');
  await steps.getByText('Step by step, at 239 ms').waitFor();
  await press('Wait 100 ms');
  await press('End and Save');
  await workbench.timeline('text=This run does not fail.');

  await steps.locator('.status', { hasText: 'simulated run' }).waitFor();
  await steps.getByRole('searchbox', { name: 'Find a name, node or mark' }).fill('takeover 0 beat');
  await steps.getByRole('searchbox', { name: 'Find a name, node or mark' }).press('Enter');
  await steps.getByText('Replay with a fault').waitFor();
  await steps.locator('.diagram').press('ContextMenu');
  const lose = steps.getByRole('button', { name: 'Replay with a Fault: Lose' });
  await lose.waitFor();
  await workbench.takeScreenshot('faults-menu');
  await lose.click();
  const varied = await workbench.timeline('.faults:has-text("sends beat to takeover 1, and it is lost")');
  await varied.getByRole('heading', { name: 'The invariant "at most one role=leader" is violated.' }).waitFor();
  await workbench.takeScreenshot('faults-varied');
  const schedules = readdirSync(traces).filter((name) => name.endsWith('.schedule.json'));
  expect(schedules.filter((name) => readFileSync(join(traces, name), 'utf8').includes('"kind":"lose"'))).toHaveLength(1);

  await closeEditors(workbench);
  await start('Break This Cluster…', false);
  const input = workbench.page.locator('.quick-input-widget');
  await input.getByText('pauses of nodes').click();
  await workbench.takeScreenshot('faults-kinds');
  const story = await withStoredSearch(workbench, 'takeover', async () => {
    await input.getByRole('button', { name: 'OK' }).click();
    return workbench.timeline('text=Found a failure in');
  });
  expect(await story.locator('li').first().innerText()).toContain('pauses');
  const failing = await workbench.timeline('.faults');
  await workbench.takeScreenshot('faults-found');
  await story.locator('li:last-child a').first().click();
  await expect.poll(() => failing.locator('.cut-table td', { hasText: 'leader' }).count(), { timeout: timeoutMs }).toBe(2);
  await story.getByText('takeover.cjs:9').last().click();
  await workbench.page.locator('.part.statusbar').getByText('Ln 9, Col').waitFor();
});

it('a message between instances is delivered step by step, lost in a replay, and lost again by Run Again, also with variables', async () => {
  await closeEditors(workbench);
  cpSync(join(root, 'test/fixtures/mailboxes.cjs'), join(workspace, 'mailboxes.cjs'));
  await configure(workbench, { 'traceConcurrency.instances': ['Member'] });
  await workbench.open('mailboxes.cjs');
  await start('Run Step by Step…', true, 'mailboxes.cjs');

  const steps = await workbench.timeline('.step-buttons');
  const press = (name: string): Promise<void> => steps.getByRole('button', { name, exact: true }).click();
  await press('Wait for a Message');
  await steps.getByText('beat from Member 1 to Member 2').waitFor();
  await steps.locator('.message-names li', { hasText: 'beat' }).waitFor();
  await workbench.takeScreenshot('inner-steps');
  await press('Deliver');
  await steps.getByText('beat from Member 1 to Member 2').waitFor({ state: 'detached' });
  await press('Wait 100 ms');
  await press('End and Save');
  await workbench.timeline('text=This run does not fail.');

  await steps.locator('.status', { hasText: 'simulated run' }).waitFor();
  const search = steps.getByRole('searchbox', { name: 'Find a name, node or mark' });
  await search.fill('Member 1 beat');
  await search.press('Enter');
  await steps.getByText('Replay with a fault').waitFor();
  await steps.locator('.diagram').press('ContextMenu');
  const lose = steps.getByRole('button', { name: 'Replay with a Fault: Lose' });
  await lose.waitFor();
  expect(await steps.getByRole('button', { name: /Crash|Cut Power|Repeat/ }).count()).toBe(0);
  await workbench.takeScreenshot('inner-menu');
  await lose.click();
  const varied = await workbench.timeline('.faults:has-text("sends beat to Member 2, and it is lost")');
  await varied.getByRole('heading', { name: 'The invariant "at most one role=leader" is violated.' }).waitFor();
  await workbench.takeScreenshot('inner-varied');

  const findFailing = (): string[] =>
    readdirSync(traces).filter(
      (name) => name.endsWith('.schedule.json') && readFileSync(join(traces, name), 'utf8').includes('Member 2: role = leader'),
    );
  expect(findFailing()).toHaveLength(1);
  await varied.getByRole('button', { name: 'Run Again' }).click();
  await expect.poll(findFailing, { timeout: timeoutMs }).toHaveLength(2);

  const again = join(traces, findFailing()[0].replace('.schedule.json', '.ctrace'));
  await workbench.evaluate(
    ({ commands, Uri }, path) => commands.executeCommand('traceConcurrency.runWithVariables', Uri.file(path)),
    again,
  );
  const failing = findFailing().map((name) => loadTrace(join(traces, name.replace('.schedule.json', '.ctrace'))).trace);
  expect(failing.map(({ values }) => values !== undefined).sort()).toEqual([false, false, true]);
});
