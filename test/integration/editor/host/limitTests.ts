// Extension host tests of the settings that limit what is recorded, pause and resume.

import assert from 'node:assert/strict';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadTrace } from '../../../../src/host/traces/loadTrace.ts';
import { type HostTest, type HostTestContext, waitFor, withSettings } from './hostTest.ts';
import { rowOfRun, runProgram } from './hostTests.ts';

/** Waits until `slow.ts` has run enough rounds to react to pause or resume, however slow the machine is. */
async function waitForRounds({ workspace }: HostTestContext): Promise<void> {
  const ping = join(workspace, 'ping');
  for (let round = 0; round < 8; round++) {
    writeFileSync(ping, '');
    await waitFor(() => !existsSync(ping), 'a round of the program');
  }
}

/** Runs `slow.ts` until `meanwhile` has finished. Returns the gaps in its trace. */
async function gapsOfSlowRun(context: HostTestContext, meanwhile: () => Promise<void>): Promise<readonly string[]> {
  const stopFile = join(context.workspace, 'enough');
  rmSync(stopFile, { force: true });
  const running = runProgram(context, 'slow.ts');
  await waitForRounds(context);
  await meanwhile();
  writeFileSync(stopFile, '');
  return loadTrace(await running).trace.header.gaps;
}

const doNothing = async (): Promise<void> => {};

export const limitTests: readonly HostTest[] = [
  {
    name: 'applies the rate limit of the settings',
    async run(context) {
      await withSettings(context, { rate: '1' }, async () => {
        assert.match((await gapsOfSlowRun(context, doNothing)).join('\n'), /the rate limit was exceeded/);
      });
    },
  },
  {
    name: 'records console output unless the setting is disabled',
    isVariant: true,
    async run(context) {
      const hasOutput = async (): Promise<boolean> =>
        loadTrace(await runProgram(context, 'two words.ts')).trace.strings.includes('hello, world');
      assert.equal(await hasOutput(), true);
      await withSettings(context, { recordOutput: false }, async () => assert.equal(await hasOutput(), false));
    },
  },
  {
    name: 'ignores invalid limits, and has no limits by default',
    isVariant: true,
    async run(context) {
      assert.deepEqual(await gapsOfSlowRun(context, doNothing), []);
      await withSettings(context, { rate: 'much', limit: 500 }, async () => {
        assert.deepEqual(await gapsOfSlowRun(context, doNothing), []);
      });
    },
  },
  {
    name: 'pauses and resumes the recording of a running program',
    async run(context) {
      const { vscode } = context;
      const gaps = await gapsOfSlowRun(context, async () => {
        await vscode.commands.executeCommand('traceConcurrency.pauseRecording', rowOfRun(context.workspace, 'slow'));
        await waitForRounds(context);
        await vscode.commands.executeCommand('traceConcurrency.resumeRecording');
        await waitForRounds(context);
      });
      assert.equal(gaps.length, 1);
      assert.match(gaps.join('\n'), /recording was paused/);
    },
  },
  {
    name: 'starts with recording paused if the setting is enabled',
    isVariant: true,
    async run(context) {
      await withSettings(context, { startPaused: true }, async () => {
        const gaps = await gapsOfSlowRun(context, async () => {
          await context.vscode.commands.executeCommand('traceConcurrency.resumeRecording');
          await waitForRounds(context);
        });
        assert.match(gaps.join('\n'), /recording was paused/);
      });
    },
  },
];
