// A failure that a kept runner has found counts only once it has replayed in a fresh one.

import { expect, it } from 'vitest';
import { KeptRuns } from '../../../../src/cli/explore/keptRuns.ts';
import type { CommandRun } from '../../../../src/host/explore/scheduledCommand.ts';

/** Returns the exit codes of two runs, the calls that they have taken, and the number of doubts. */
async function runTwice(kept: Partial<CommandRun>, fresh: Partial<CommandRun>): Promise<unknown> {
  const calls: string[] = [];
  const answer = (call: string, run: Partial<CommandRun>) => async (): Promise<CommandRun> => {
    calls.push(call);
    return { ended: 0, output: '', schedule: { seed: 0, threads: [] }, ...run } as CommandRun;
  };
  const command = { runKeepingRunner: answer('kept', kept), run: answer('fresh', fresh), replay: answer('replay', fresh) };
  const runs = new KeptRuns(command, () => []);
  const run = async (): Promise<unknown> => (await runs.run({ seed: 0, delays: {} }, false)).ended;
  return [[await run(), await run()], calls.join(' '), runs.doubts.length];
}

it('replays each kind of failure once', async () => {
  expect(await runTwice({ ended: 1, hasKeptRunner: true }, { ended: 1 })).toEqual([[1, 1], 'kept replay kept', 0]);
});

it('drops a failure that a fresh runner does not repeat, says so, and keeps no runner from then on', async () => {
  expect(await runTwice({ ended: 1, hasKeptRunner: true }, {})).toEqual([[0, 0], 'kept replay fresh fresh', 1]);
});

it('repeats a run that was set up in another way, also if it has passed, and keeps no runner from then on', async () => {
  expect(await runTwice({ hasKeptRunner: true, isUnlikeFresh: true }, { ended: 1 })).toEqual([[1, 1], 'kept fresh fresh', 0]);
});

it('replays neither a run that has passed nor a failure of a fresh runner', async () => {
  expect(await runTwice({ hasKeptRunner: true }, {})).toEqual([[0, 0], 'kept kept', 0]);
  expect(await runTwice({ ended: 1 }, {})).toEqual([[1, 1], 'kept kept', 0]);
});

it('gives the first replay of each schedule a fresh runner', async () => {
  const kept: unknown[] = [];
  const replay = async (_: unknown, options?: { keepsRunner?: boolean }): Promise<CommandRun> => {
    kept.push(options?.keepsRunner === true);
    return { ended: 0 } as CommandRun;
  };
  const runs = new KeptRuns({ replay, run: expect.unreachable, runKeepingRunner: expect.unreachable } as never, () => []);
  const [failing, passing] = [0, 1].map((seed) => ({ seed, threads: [] }));
  for (const schedule of [failing, passing, failing, passing]) await runs.replay(schedule, true);
  expect(kept).toEqual([false, false, true, true]);
});
