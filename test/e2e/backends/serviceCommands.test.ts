// The tracer records the commands of a client of Redis. integration/packages/services.test.ts has real clients and servers.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { callsOf } from '../../../src/analysis/attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, nameOf, unreadFrom } from '../../../src/analysis/attribution/commandFacts.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { recordedBytesOf } from '../../support/recordedBytes.ts';
import { factsIn } from '../support/factsIn.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

async function recordClient(...options: readonly string[]) {
  const answered = makeFolder();
  const port = await startFakeRedis((name) => writeFileSync(join(answered, name), ''));
  const args = [...options, 'services/client.cjs', String(port), answered];
  const ended = await record(args, { node: process.execPath });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  expect(recordedBytesOf(ended.trace)).not.toMatch(/hush|valueSecret/);
  const { trace } = loadTrace(ended.trace);
  return { trace, facts: factsIn(ended.trace), named: (name: string) => commandsOf(trace).find((each) => nameOf(trace, each) === name)! };
}

it('each command has its name, its outcome, its call and the command that has held it up', async () => {
  const { trace, facts, named } = await recordClient('--level=full');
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
  expect([...facts]).toEqual(expect.arrayContaining(['command', 'serviceOpened', 'serviceClosed']));
  const { content } = named('Redis SET');
  expect(content).toMatchObject({ shape: 'SET $1 $2', columns: ['value'], cells: [[expect.any(Number)]], count: 1 });
  expect(named('Redis GET').content?.inputs).toEqual([content?.inputs[0]]);
  expect([...exportNdjson(trace)].join('')).toContain(JSON.stringify(content));
});

it('level watch records the commands that fail or are slow, with --no-names without their names', async () => {
  const { trace, facts } = await recordClient('--level=watch', '--no-names');
  expect([...facts]).toContain('answerHandled');
  expect([...facts]).not.toContain('commandContent');
  const described = commandsOf(trace).map((command) => `${nameOf(trace, command)} ${hasFailed(trace, command)}`);
  expect(new Set(described)).toEqual(new Set(['Redis command true', 'Redis command false']));
});
