// The messages of WebSockets as activities. flows.test.ts has their links under load.

import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { activitiesOf } from '../../../src/analysis/activities/taskActivities.ts';
import { causesOfActivity } from '../../../src/analysis/attribution/handoffs.ts';
import { firstOfFlow } from '../../../src/analysis/flows/flows.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { isServer } from '../../../src/analysis/path/endsArbitrarily.ts';
import { flowLines } from '../../../src/cli/summary/flowLines.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../../e2e/support/record.ts';
import { root, run } from '../../e2e/support/runs.ts';
import { Brokers, hasBrokers } from '../../support/brokerServers.ts';
import { describeActivities } from '../../support/describeActivities.ts';
import { noColors } from '../../support/noColors.ts';
import { recordedBytesOf } from '../../support/recordedBytes.ts';
import { printed } from '../../support/scoreFlows.ts';

const cwd = join(root, 'test/packages/brokers/programs');

async function recordProgram(name: string, level: string, env = process.env) {
  const ending = await record([`--level=${level}`, name], { node: process.execPath, cwd, env });
  expect(ending.code, ending.stderr).toBe(0);
  return { ...ending, file: ending.trace, trace: loadTrace(ending.trace).trace };
}

describe.skipIf(!hasBrokers())('with real brokers', { timeout: 240_000 }, () => {
  const brokers = new Brokers();
  afterAll(() => brokers.stop());

  it.each(['full', 'watch'])(
    'a message of a WebSocket has the outcome of its listener and its send, unnoticed, at level %s',
    async (level) => {
      const { trace, stdout, file } = await recordProgram('socketListeners.mjs', level);
      expect(stdout).toBe((await run(process.execPath, ['socketListeners.mjs'], { cwd })).stdout);
      expect(describeActivities(trace, 'event')).toEqual({
        'WS /returns succeeded': 2,
        'WS /signals succeeded': 2,
        'WS /rejects succeeded': 1,
        'WS /rejects failed': 1,
        'WS /throws succeeded': 1,
        'WS /throws failed': 1,
      });
      expect(activitiesOf(trace)[0].filter((span) => causesOfActivity(trace, span)[0].send === null)).toEqual([]);
      expect(recordedBytesOf(file)).not.toContain('hush');
    },
  );

  it('the report of a run sums up the messages of a socket, instead of naming the slowest', async () => {
    const { trace } = await recordProgram('socketListeners.mjs', 'full');
    expect(flowLines(trace, { colors: noColors, width: Number.POSITIVE_INFINITY, showPath: String })[0]).toMatch(
      /of the total time of 2 socket events WS \/\w+ went into/,
    );
  });

  it('a program whose WebSockets have untraced clients is a server', async () => {
    const onOutput = (text: unknown): void => {
      const client = new WebSocket(`ws://127.0.0.1:${Number(String(text))}`);
      client.onopen = () => client.send('');
      client.onmessage = () => client.close();
    };
    const { trace } = await record(['--level=full', 'socketServer.mjs'], { node: process.execPath, cwd, onOutput });
    expect(isServer(loadTrace(trace).trace)).toBe(true);
  });

  it('a busy WebSocket keeps its failed message at level watch, and counts the others', async () => {
    const { trace } = await recordProgram('busySocket.mjs', 'watch');
    const omitted = observationsOf(trace, 'omittedHandlers').reduce((sum, { count }) => sum + count, 0);
    expect(omitted).toBeGreaterThan(0);
    expect(describeActivities(trace, 'event')).toEqual({ 'WS / succeeded': 2999 - omitted, 'WS / failed': 1 });
  });

  it('each edit in the queue of Hocuspocus has its own work, and one leads through Redis to the client of the other server', async () => {
    const { trace } = await recordProgram('hocuspocus.mjs', 'full', await brokers.environmentWith('redis'));
    const edits = printed(trace, 'checked').map(({ owner }) => owner!.span);
    expect(new Set(edits).size).toBe(3);
    const { span } = printed(trace, 'seen').at(-1)!.owner!;
    expect(trace.strings[trace.spans.name[span]]).toBe('WS /second');
    expect(firstOfFlow(trace, span)).toBe(edits[2]);
  });
});
