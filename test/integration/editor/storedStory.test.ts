// A large trace that is opened again lists its findings from the cache folder, before its rows are there.

import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { expect, it } from 'vitest';
import { maxRecordsAtOnce } from '../../../src/viewmodel/firstPart.ts';
import { recordSource } from '../../e2e/support/record.ts';
import { closeEditors, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { copyRelocated } from '../../support/vscode/stored.ts';
import { waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

// Each round makes at least two records. A view opens on the first race by itself, so only a click shows the second one.
const program = `const { setImmediate: turn } = require('node:timers/promises');
  let total = 0;
  let stock = 2;
  async function add() { total += await turn(1); }
  async function sell() { stock -= await turn(1); }
  async function work() {
    for (let round = 0; round < ${maxRecordsAtOnce / 2}; round++) await null;
    await Promise.all([add(), add()]);
    await Promise.all([sell(), sell()]);
  }
  work();`;

let workbench: Workbench;

useSharedWorkbench((shared) => {
  workbench = shared;
});

const storyFiles = (): string[] => globSync(join(workbench.server.home, 'trace-concurrency/*.story'));
const findingsIn = (timeline: Frame): Promise<string[]> => timeline.locator('.findings .finding').allTextContents();

async function openTrace(finding: string): Promise<Frame> {
  await closeEditors(workbench);
  await workbench.open('busy.ctrace');
  return workbench.timeline(`.view:has(.finding:has-text("${finding}"))`);
}

/** Until {@link releaseRows}, no page learns that the rest of its trace has been read, so none asks for its rows or computes a story. */
function holdRows(): Promise<void> {
  return workbench.evaluate(() => {
    const { prototype } = process.getBuiltinModule('node:worker_threads').Worker;
    const { postMessage } = prototype;
    const { promise: released, resolve } = Promise.withResolvers<void>();
    prototype.postMessage = function (sent, ...rest) {
      const post = (): void => postMessage.call(this, sent, ...rest);
      if (sent?.message?.method === 'whenComplete') void released.then(post);
      else post();
    };
    process.once('releaseRows', () => {
      prototype.postMessage = postMessage;
      resolve();
    });
  });
}

function releaseRows(): Promise<void> {
  return workbench.evaluate(() => void process.emit('releaseRows'));
}

it('a large trace that is opened again lists its findings before its rows, unless it has changed', async ({ onTestFinished }) => {
  onTestFinished(async () => {
    await releaseRows();
    await closeEditors(workbench);
    for (const file of storyFiles()) rmSync(file);
  });
  const trace = join(workspace, 'busy.ctrace');
  await recordSource('busy.cjs', program, [], { out: trace });
  const first = await openTrace('An update of stock was lost');
  await waitFor(() => storyFiles().length === 1, 'the stored story');
  const computed = await findingsIn(first);

  await holdRows();
  const second = await openTrace('An update of stock was lost');
  expect(await findingsIn(second)).toEqual(computed);
  await second.getByRole('tab', { name: 'Findings' }).click();
  await second.getByRole('button', { name: 'An update of stock was lost' }).click();
  await releaseRows();
  await second.locator('.current-finding', { hasText: 'stock' }).waitFor();
  await second.locator('.labels .row', { hasText: 'sell #2' }).waitFor();

  // Its path, its run and its number of records stay the same.
  copyRelocated(trace, trace, 'stock', 'goods');
  await openTrace('An update of goods was lost');
});
