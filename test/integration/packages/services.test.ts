// Traces clients of real Postgres and Redis servers. The soak test `services` has further clients, servers and bugs.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { callsOf, commandOfWait } from '../../../src/analysis/attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, nameOf, sentAt, unreadFrom } from '../../../src/analysis/attribution/commandFacts.ts';
import { differenceOf, findCommandSwaps } from '../../../src/analysis/diff/compareCommands.ts';
import { commandOfStep } from '../../../src/analysis/path/commandOfStep.ts';
import { criticalPath, type PathEnd } from '../../../src/analysis/path/criticalPath.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { describeServiceWait, serviceWaitOf } from '../../../src/analysis/services/serviceWaits.ts';
import { commandsByTable } from '../../../src/analysis/services/tables.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { reportHistory } from '../../../src/cli/check/historyReport.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { aggregateOfWait } from '../../../src/model/trace/taskHistory.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { makeFolder } from '../../e2e/support/runs.ts';
import { neverNs } from '../../support/anySpeed.ts';
import {
  type CaseOptions,
  checkBroker,
  checkClients,
  checkExplanation,
  checkFindings,
  recordCases,
  serviceFolder,
} from '../../support/serviceCases.ts';
import { findProgram, host, type ServiceServer, startPostgres, startRedis } from '../../support/serviceServers.ts';
import { onlyThorough } from '../../support/thorough.ts';

function longestStep(trace: Trace, kind?: string) {
  const steps = createCheckReport(trace, null).criticalPath!.filter(({ what }) => what === (kind ?? what));
  return steps.reduce((a, b) => (b.ns > a.ns ? b : a));
}

const blockedLines = (trace: Trace) =>
  collectFindings(trace).flatMap(({ rule, location }) => (rule === 'behind-blocking-command' ? [location?.line] : []));

const slowAwaits = (trace: Trace) =>
  collectFindings(trace).flatMap(({ rule, message }) => (rule === 'slow-await' ? [translateText(message)] : []));

describe.skipIf(!findProgram('postgres') || !findProgram('redis-server'))('with Postgres and Redis', () => {
  let servers: readonly ServiceServer[] = [];
  let options: CaseOptions;
  beforeAll(async () => {
    servers = await Promise.all([startPostgres(), startRedis()]);
    const services = { postgres: { host, port: servers[0]!.port, user: 'postgres' }, redis: { host, port: servers[1]!.port } };
    options = { services, folder: makeFolder() };
  }, 120_000);
  afterAll(() => Promise.all(servers.map((server) => server.stop())));

  const loads = new Map<string, Trace>();
  const traceOfLoad = async (name: string) =>
    loads.get(name) ?? loads.set(name, (await recordCases('loads', [name], options)).trace).get(name)!;

  it('gives each command to its call, and records no secret', () => checkClients(['pgPool', 'postgresJs', 'ioredis'], options));

  it('finds a nested acquisition, and nothing in its corrected twin', () =>
    checkFindings('transactions', ['fixedKnex', 'nestedKnex', 'nestedKnexThen'], options));

  it('names the connection that a closing pool waits for', () => checkExplanation('endedClient', options));

  it('finds a query for each row, and a queue in a pool', () => checkFindings('loads', ['queryPerRow', 'queuedInPool'], options));

  it('points to explore if two calls have read a table before either wrote to it', async () => {
    const overlapIn = async (name: string) => createCheckReport(await traceOfLoad(name), null).overlap?.message;
    expect(await overlapIn('registersAtOnce')).toMatch(
      /read the table users\S* \(loads.mjs:22\) before either wrote to it \(loads.mjs:24\).* explore/,
    );
    expect(await overlapIn('registersInTransactions')).toMatch(/read the table users.* may have used different rows/);
    expect(await overlapIn('registersInTurn')).toBeUndefined();
  });

  it('lists the commands on a table with their connections and transactions, and exports these', async () => {
    const trace = await traceOfLoad('registersInTransactions');
    const table = [...commandsByTable(trace).keys()].find((name) => name.startsWith('users'))!;
    const { steps } = reportHistory(trace, table).things[0];
    const inserts = steps.filter(({ message }) => message.includes('INSERT'));
    expect(inserts.map(({ place }) => place?.line)).toEqual([24, 24]);
    expect(new Set(inserts.map(({ message }) => /on connection \d+, in transaction \d+/.exec(message)![0])).size).toBe(2);
    expect(steps.filter(({ message }) => message.includes('COMMIT'))).toHaveLength(2);
    expect(reportHistory(trace, 'loads.mjs:24').things[0].title).toBe(`The table ${table}`);
    const lines = [...exportNdjson(trace)].join('').trim().split('\n');
    expect(lines.map((line) => JSON.parse(line)).find(({ kind, name }) => kind === 'command' && name.includes('INSERT'))).toMatchObject({
      task: expect.any(String),
      source: { line: 24 },
      connection: expect.any(Number),
      transaction: expect.any(Number),
    });
  });

  it('does not count the opening of a connection as queued', async () => {
    const trace = await traceOfLoad('registersInTurn');
    const [login, first] = commandsOf(trace);
    const { connectingNs } = serviceWaitOf(trace, callsOf(trace).byCommand.get(first)!.wait)!;
    expect(connectingNs).toBeGreaterThan(endedAt(trace, login) - sentAt(trace, login));
  });

  it('names two commands that have changed places', async () => {
    // Each run has a table of its own.
    const withOneTable = (trace: Trace) => ({ ...trace, strings: trace.strings.map((text) => text.replace(/users\d+/, 'users')) });
    const [inTurn, atOnce] = [await traceOfLoad('registersInTurn'), await traceOfLoad('registersAtOnce')].map(withOneTable);
    const [swap] = findCommandSwaps({ name: 'A', trace: inTurn }, { name: 'B', trace: atOnce });
    expect(translateText(differenceOf(swap).message)).toMatch(
      /^In B, Postgres SELECT users\S* \(call 2\) at loads.mjs:22 was sent before Postgres INSERT users\S* at loads.mjs:24 had ended\./,
    );
    expect(findCommandSwaps({ name: 'A', trace: inTurn }, { name: 'B', trace: inTurn })).toEqual([]);
  });

  it('links jobs and publications across processes', () => checkBroker(options));

  it('names the command and the line that a run has waited for', async () => {
    const { trace } = await recordCases('loads', ['slowStatement'], options);
    expect(createCheckReport(trace, null).criticalPath).toContainEqual(
      expect.objectContaining({ name: 'archive', detail: 'for Postgres SELECT pg_am' }),
    );
  });

  describe.each(['full', 'watch'] as const)('on a busy thread at level %s', (level) => {
    const withoutPolls = ['loop', ...onlyThorough('messages', 'ticks', 'timers', 'sleep')];
    const onOwnThread = level === 'watch' ? ['ownServer'] : onlyThorough('ownServer');
    const withPolls = ['immediates', ...onlyThorough('files', 'intervals')];

    it.each(withoutPolls)('does not blame Redis if the thread does not poll: %s', async (name) => {
      const { trace } = await recordCases('busy', [name], { ...options, level });
      expect(blockedLines(trace)).toEqual([]);
      const get = commandsOf(trace).find((command) => nameOf(trace, command) === 'Redis GET')!;
      expect(unreadFrom(trace, get)).toBeLessThan(endedAt(trace, get));
      expect(longestStep(trace).detail ?? '').not.toContain('Redis');
      // `runCases` calls the case by a computed name.
      const callers = Array.from(callsOf(trace).byWait.keys(), (wait) => trace.strings[trace.tasks.name[trace.waits.task[wait]!]!]);
      expect(callers).not.toContain('runCases');
    });

    it.each(withPolls)('finds a blocked command while %s fill the time between polls', async (name) => {
      const { trace } = await recordCases('busy', [name], { ...options, level });
      expect(blockedLines(trace)).toHaveLength(1);
    });

    it.each(onOwnThread)('does not blame a server that shares the thread: %s', async (name) => {
      const { trace } = await recordCases('busy', [name], { ...options, level });
      expect(blockedLines(trace)).toEqual([]);
      expect(slowAwaits(trace).filter((message) => /Redis|^GET/.test(message))).toEqual([]);
    });
  });

  it.each(['full', 'watch'] as const)('gives each command to the wait that its answer ends, at level %s', async (level) => {
    const cases = [
      'awaitedLater',
      'sleepsFirst',
      'besideUnawaited',
      'failsLate',
      'sleepsInAtomics',
      'byAnotherName',
      'besideCallback',
      'inWrapper',
    ];
    const { trace } = await recordCases('waits', cases, { ...options, level, thresholds: { stallNs: neverNs, lookNs: 1 } });
    const { waits, sources, spans } = trace;
    const lines = readFileSync(join(serviceFolder, 'waits.mjs'), 'utf8').split('\n');
    const lineOf = (wait: number) => lines[sources.line[waits.source[wait]] - 1]?.trim() ?? '';
    const waitsAt = (text: string) => Array.from({ length: waits.count }, (_, wait) => wait).filter((wait) => lineOf(wait).includes(text));
    const linksAt = (text: string) => waitsAt(text).map((wait) => commandOfWait(trace, wait));
    expect(linksAt(' waits').map((link) => `${link?.basis} ${link && hasFailed(trace, link.command)}`)).toEqual([
      'recorded false',
      // The pool has written it in the callback of the query before it.
      'presumed false',
      'recorded true',
      'recorded false',
      'recorded false',
    ]);
    expect(linksAt('await handler()').map((link) => link?.command)).toEqual([linksAt('byAnotherName waits')[0]?.command]);
    for (const text of ['await sleep(', 'setTimeout(resolve, 1)', 'pool.connect()'])
      expect(new Set(waitsAt(text).map((wait) => serviceWaitOf(trace, wait))), text).toEqual(new Set([null]));
    const [queued] = waitsAt('sleepsFirst waits');
    expect(serviceWaitOf(trace, queued)?.queuedNs ?? 0).toBeLessThan(waits.endNs.at(queued) - waits.startNs.at(queued));
    expect(slowAwaits(trace).filter((message) => message.startsWith('GET /sleepsInAtomics'))).toEqual([]);
    const index = [...spans.name].findIndex(
      (name, span) => spans.kind[span] === spanCode.request && trace.strings[name] === 'GET /byAnotherName',
    );
    // At level `watch`, code without records sends the response. If that takes long, the path of the request is unknown.
    const end: PathEnd = level === 'full' ? { kind: 'span', index } : { kind: 'task', index: waits.task[waitsAt('await handler()')[0]] };
    const path = Array.from(criticalPath(trace, end), (step) => `${step.name} ${commandOfStep(trace, step)?.name}`);
    expect(path).toContain('load Postgres SELECT');
  });

  it('knows at level watch that a thread with short callbacks still polls', async () => {
    const { trace } = await recordCases('busy', ['popBesideCallbacks'], { ...options, level: 'watch' });
    const pop = commandsOf(trace).find((command) => nameOf(trace, command) === 'Redis BLPOP')!;
    expect(unreadFrom(trace, pop)).toBe(endedAt(trace, pop));
    // The function works between the write and its `await`.
    expect(callsOf(trace).byCommand.get(pop)?.wait).toBeGreaterThanOrEqual(0);
  });

  it.each([
    ['full', 'requestBesideCallbacks'],
    ['watch', 'requestBesideStalls'],
    ['watch', 'requestAfterStall'],
  ] as const)('finds the slow command of a request on a thread that is busy, but polls, at level %s: %s', async (level, name) => {
    const { trace } = await recordCases('busy', [name], { ...options, level });
    expect(slowAwaits(trace)).toContainEqual(expect.stringMatching(/^GET .* pop waited .* It waited for Redis BLPOP\.$/));
  });

  it('knows the line of a command that is answered during a closer look', async () => {
    const { trace } = await recordCases('busy', ['blockAcrossStall'], { ...options, level: 'watch' });
    expect(blockedLines(trace)).toEqual([expect.any(Number)]);
  });

  it('names the command of a pipeline that has held up a later one, not the first', async () => {
    const { trace } = await recordCases('busy', ['pipelined'], options);
    const get = commandsOf(trace).find((command) => nameOf(trace, command) === 'Redis GET')!;
    expect(trace.strings[get.ahead]).toBe('Redis BLPOP');
  });

  it('names a member of Promise.all only if it has settled last', async () => {
    const { trace } = await recordCases('busy', ['besideChild'], options);
    const pop = commandsOf(trace).find((command) => nameOf(trace, command) === 'Redis BLPOP')!;
    const { wait } = callsOf(trace).byCommand.get(pop)!;
    const [row, { firstMember, memberSettle }] = [aggregateOfWait(trace, wait), trace.aggregates];
    // On a busy machine, Redis can take longer than the child.
    const isLast = memberSettle[firstMember[row]]! > memberSettle[firstMember[row] + 1]!;
    expect(serviceWaitOf(trace, wait)?.name).toBe(isLast ? 'Redis BLPOP' : undefined);
    expect(createCheckReport(trace, null).criticalPath!.some(({ detail }) => detail === 'for Redis BLPOP')).toBe(isLast);
  });

  it('does not presume at level watch that an early answer has ended Promise.all or fetch', async () => {
    const { trace } = await recordCases('busy', ['beforeTimer'], { ...options, level: 'watch' });
    const pops = commandsOf(trace).filter((command) => nameOf(trace, command) === 'Redis BLPOP');
    // On a busy machine, a closer look can show the call.
    expect(pops.map((pop) => callsOf(trace).byCommand.has(pop))).toEqual([0, 1, 2].map((at) => pops[at]!.answered !== null));
  });

  it('does not count the time of a function that returns the promise of a command as queued', async () => {
    const { trace } = await recordCases('busy', ['returnedLate'], { ...options, level: 'watch' });
    const [first, second] = commandsOf(trace)
      .filter((command) => nameOf(trace, command) === 'Redis BLPOP')
      .map((pop) => ({ pop, service: serviceWaitOf(trace, callsOf(trace).byCommand.get(pop)?.wait ?? -1) }));
    expect(first!.service?.queuedNs ?? 0).toBe(0);
    // On a busy machine, Redis can take longer than the sleep.
    if (endedAt(trace, second!.pop) - sentAt(trace, second!.pop) < 400e6) expect(second!.service).toBeNull();
  });

  it.each(onlyThorough('besideHashing'))('does not name a command for other work in the same wait: %s', async (name) => {
    const { trace } = await recordCases('busy', [name], options);
    const wait = longestStep(trace, 'waited');
    expect([wait.name, wait.detail]).toEqual(['besideHashing', undefined]);
  });

  it('splits a slow wait at level watch, and records failures there without names', async () => {
    const { trace } = await recordCases('loads', ['slowQuery'], { ...options, level: 'watch', recordsNames: false });
    const texts = [...callsOf(trace).byWait.keys()].map((wait) => translateText(describeServiceWait(trace, serviceWaitOf(trace, wait)!)));
    expect(texts).toContainEqual(expect.stringMatching(/^Postgres command \(.* queued in the library, .* at the server\)$/));
    const failed = commandsOf(trace).filter((command) => hasFailed(trace, command));
    expect(failed.map((command) => nameOf(trace, command))).toEqual(['Postgres command']);
  });
});
