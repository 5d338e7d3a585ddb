// The queues of Redis, the spans of OpenTelemetry, and what rules, paths and diagrams make of real jobs.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { activitiesOf } from '../../../src/analysis/activities/taskActivities.ts';
import { outcomeOfAttempt } from '../../../src/analysis/attribution/attempts.ts';
import { causesOfActivity } from '../../../src/analysis/attribution/handoffs.ts';
import { otelSpansOf, parentOfOtelSpan } from '../../../src/analysis/attribution/otelSpans.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { activityOutcomes } from '../../../src/model/vocabulary.ts';
import { functionOfHandler } from '../../../src/report/flowParts.ts';
import { translateText } from '../../../src/text/translate.ts';
import { lazily } from '../../e2e/support/inTurn.ts';
import { record } from '../../e2e/support/record.ts';
import { commandLine, root } from '../../e2e/support/runs.ts';
import { scoreFlows } from '../../support/scoreFlows.ts';
import { findProgram, startPostgres, startRedis } from '../../support/serviceServers.ts';

const cwd = join(root, 'test/packages/brokers/programs');
const servers = lazily(async () => ({ redis: await startRedis(), postgres: await startPostgres() }));

async function recordProgram(name, variables = {}) {
  const { redis, postgres } = await servers();
  const env = { ...process.env, ...variables, PORTS: JSON.stringify({ redis: redis.port, postgres: postgres.port }) };
  const { code, stderr, trace: file } = await record(['--level=full', name], { node: process.execPath, cwd, env });
  expect(code, stderr).toBe(0);
  return { file, trace: loadTrace(file).trace };
}

describe.skipIf(!['redis-server', 'postgres'].every(findProgram))('with real brokers', { timeout: 240_000 }, () => {
  afterAll(async () => Promise.all(Object.values(await servers()).map((server) => server.stop())));

  it.each(['ioredis', 'redis'])('links the items of a list, a stream and a channel with %s', async (CLIENT) => {
    const handled = scoreFlows((await recordProgram('redisQueues.mjs', { CLIENT })).trace);
    expect(handled).toHaveLength(100);
    expect(new Set(handled.map(({ activity, link }) => `${activity.split('/')[0]} ${link}`))).toEqual(
      new Set(['list presumed', 'stream recorded', 'channel presumed']),
    );
  });

  it.each(['ioredis', 'iovalkey'])('links what a function pops or claims, and names the handler after it, with %s', async (CLIENT) => {
    const { trace } = await recordProgram('redisTakes.mjs', { CLIENT });
    const nameOf = (span) => trace.strings[trace.spans.name[span]];
    const handlers = activitiesOf(trace)[0].flatMap((span) =>
      causesOfActivity(trace, span).map(
        ({ owner }) => `${nameOf(owner?.span)} ${functionOfHandler(trace, span)} ${outcomeOfAttempt(trace, span)}`,
      ),
    );
    expect(handlers).toEqual([
      'GET /parcel pop succeeded',
      'GET /letter read retried',
      'GET /letter claim retried',
      'GET /letter claimIdle succeeded',
    ]);
  });

  it('a request that takes an item from a list starts no handler', async () => {
    const { trace } = await recordProgram('borrowedSlot.mjs');
    expect(activitiesOf(trace)[0].map((span) => trace.strings[trace.spans.name[span]])).toEqual(['GET /a', 'GET /b']);
  });

  const stages = lazily(() => recordProgram('twoStages.mjs'));

  it('the critical path leads from a job through the one before it to their sender', async () => {
    const { trace } = await stages();
    const steps = [...criticalPath(trace, { kind: 'run', of: 0 })];
    const sleeps = steps.filter(({ what, location }) => what === 'waited' && [10, 20].includes(location?.line));
    expect([...new Set(sleeps.map(({ chain }) => chain.wait))].map((wait) => trace.sources.line[trace.waits.source[wait]])).toEqual([
      20, 10, 10,
    ]);
  });

  it("the diagram has an arrow for each job, and none for the broker's own traffic", async () => {
    const stdout = execFileSync(process.execPath, [commandLine, 'export', (await stages()).file, '--format=mermaid', '-o', '-'], {
      encoding: 'utf8',
    });
    expect(stdout.match(/pictures\/resize|Redis/g)).toEqual(['pictures/resize', 'pictures/resize']);
  });

  it('finds the race between two jobs, and the write of one that has expired', async () => {
    const findings = collectFindings((await recordProgram('faultyJobs.mjs')).trace);
    const textOf = (name) => findings.filter(({ rule }) => rule === name).map(({ message }) => translateText(message));
    expect(textOf('read-await-write')).toEqual([expect.stringContaining('stock')]);
    expect(textOf('continues-after-timeout')).toEqual([expect.stringMatching(/^mail wrote to mails .* after its job had expired/)]);
  });

  it("records the user's spans with their parents, but not their attributes or the spans of a package", async () => {
    const { trace } = await recordProgram('spans.mjs');
    const nameOf = (span) => trace.strings[trace.spans.name[span]] ?? 'nothing';
    const describeSpan = (span) =>
      `${nameOf(span)} ${activityOutcomes[trace.spans.outcome[span]]} below ${nameOf(parentOfOtelSpan(trace, span))}`;
    expect(otelSpansOf(trace, -1).map(describeSpan)).toEqual(['checkout succeeded below nothing', 'charge card failed below checkout']);
    expect(JSON.stringify([trace.strings, trace.observations])).not.toContain('planted');
  });
});
