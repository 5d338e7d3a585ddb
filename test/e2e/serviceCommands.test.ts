// The tracer records the commands of a client of Redis. integration/packages/services.test.ts has real clients and servers.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { callsOf } from '../../src/analysis/attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, nameOf, unreadFrom } from '../../src/analysis/attribution/commandFacts.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { withoutAutomaticLooks } from '../support/anySpeed.ts';
import { startFakeRedis } from '../support/fakeRedis.ts';
import { factsIn } from './support/factsIn.ts';
import { record } from './support/record.ts';

async function recordClient(level: string) {
  const args = ['--level', level, 'services/client.cjs', String(await startFakeRedis())];
  const ended = await record(args, { node: process.execPath, thresholds: withoutAutomaticLooks });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  expect(readFileSync(ended.trace, 'latin1')).not.toContain('hush');
  const { trace } = loadTrace(ended.trace);
  return { trace, facts: factsIn(ended.trace), named: (name: string) => commandsOf(trace).find((each) => nameOf(trace, each) === name)! };
}

it('each command has its name, its outcome, its call and the command that has held it up', async () => {
  const { trace, facts, named } = await recordClient('full');
  const { strings, tasks, waits } = trace;
  const described = commandsOf(trace).map((command) => {
    const caller = strings[tasks.name[waits.task[callsOf(trace).byCommand.get(command)!.wait]]];
    return `${nameOf(trace, command)} ${hasFailed(trace, command) ? 'failed' : 'succeeded'} in ${caller}`;
  });
  expect(described).toEqual([
    'Redis SET succeeded in save',
    'Redis INCR failed in count',
    'Redis BLPOP succeeded in consume',
    'Redis GET succeeded in read',
    'Redis PING succeeded in pingWhileBusy',
  ]);
  expect(strings[named('Redis GET').ahead]).toBe('Redis BLPOP');
  expect(endedAt(trace, named('Redis PING')) - unreadFrom(trace, named('Redis PING'))).toBeGreaterThan(50e6);
  expect([...facts]).toEqual(expect.arrayContaining(['command', 'serviceOpened']));
});

it('level watch records the commands that fail or are slow', async () => {
  const { trace, facts, named } = await recordClient('watch');
  expect([...facts]).toContain('answerHandled');
  expect(['Redis INCR', 'Redis BLPOP'].map((name) => hasFailed(trace, named(name)))).toEqual([true, false]);
});
