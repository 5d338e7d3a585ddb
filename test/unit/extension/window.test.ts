// What the extension does to a window by itself, with a stand-in for VS Code: its status bar and its walkthrough.

import { readFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import type { Finding } from '../../../src/analysis/findings/finding.ts';
import { importWithEditor } from '../../support/importWithEditor.ts';
import { createStandIn } from '../../support/standIn/standIn.ts';

const { vscode: api, statusItems, contexts } = createStandIn();
const status = () => [...statusItems].at(-1)?.text ?? '';
const [{ CurrentRun }, { Problems }, { completeRunSteps, completeSearchStep }] = await importWithEditor(api, () =>
  Promise.all([
    import('../../../src/extension/currentRun.ts'),
    import('../../../src/extension/findings/problems.ts'),
    import('../../../src/extension/walkthrough.ts'),
  ]),
);
beforeEach(() => {
  statusItems.clear();
  for (const key of Object.keys(contexts)) delete contexts[key];
});

/** Returns a function that reports a finding of each given rule for the run. */
function follow(problems: InstanceType<typeof Problems>, program: string, file = program, isRunning = true) {
  const show = problems.follow({ program, trace: api.Uri.file(`/${file}`) }, () => isRunning);
  const common = { severity: 'error', location: null, related: [] };
  return (...rules: string[]) =>
    show(rules.map((rule) => ({ ...common, id: rule, rule, message: { english: rule, values: [] } }) as unknown as Finding));
}

it('the status bar has no finding of an earlier program, also if that one still runs', () => {
  const problems = new Problems(new CurrentRun());
  const findInServer = follow(problems, 'server');
  findInServer('deadlock');
  expect(status()).toBe('$(error) deadlock');
  const findInClient = follow(problems, 'client');
  expect(status()).toBe('');
  findInClient('timeout');
  findInServer('stall');
  expect(status()).toBe('$(error) timeout');
});

it('a late analysis of a replaced run shows nothing', () => {
  const problems = new Problems(new CurrentRun());
  const findInFirst = follow(problems, 'server', 'first', false);
  follow(problems, 'server', 'second');
  findInFirst('deadlock');
  expect(status()).toBe('');
});

it('a cleared finding stays away beside a second run, until its own run is shown again', () => {
  const problems = new Problems(new CurrentRun());
  const findInFirst = follow(problems, 'server', 'first');
  findInFirst('deadlock');
  problems.clear();
  const findInSecond = follow(problems, 'server', 'second');
  findInFirst('deadlock', 'stall');
  expect(status()).toBe('$(error) stall');
  findInSecond('timeout');
  follow(problems, 'server', 'first', false)('deadlock', 'stall');
  expect(status()).toBe('$(error) deadlock');
});

/** The steps of the manifest that the contexts set so far complete. */
function completedSteps(): readonly string[] {
  const events = Object.keys(contexts).map((key) => `onContext:traceConcurrency.${key}`);
  const { contributes } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'));
  const steps: readonly { readonly id: string; readonly completionEvents: readonly string[] }[] = contributes.walkthroughs[0].steps;
  return steps.filter(({ completionEvents }) => completionEvents.every((event) => events.includes(event))).map(({ id }) => id);
}

it.each(['flaky', 'break'] as const)('only a search that has found a failure completes the step %s', (step) => {
  completeSearchStep(step, { kind: 'noFailure' });
  expect(completedSteps()).toEqual([]);
  completeSearchStep(step, { kind: 'failure' });
  expect(completedSteps()).toEqual([step]);
});

it('the small sample completes only the first step', () => {
  completeRunSteps({ kind: 'program', name: 'order.ts' }, true);
  expect(completedSteps()).toEqual(['steps']);
});

it('only the trace of a cluster completes the step of the cluster', () => {
  completeRunSteps({ kind: 'program', name: 'crawler.ts' }, true);
  expect(completedSteps()).toEqual(['run']);
  completeRunSteps({ kind: 'cluster' }, false);
  expect(completedSteps()).toEqual(['run', 'own', 'cluster']);
});
