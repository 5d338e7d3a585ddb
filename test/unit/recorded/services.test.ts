// The analyses of Postgres and Redis commands. Only `npm run record` needs the servers, and the programs in test/packages/libraries.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { callsOf, commandOfWait } from '../../../src/analysis/attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, nameOf, sentAt, unreadFrom } from '../../../src/analysis/attribution/commandFacts.ts';
import { differenceOf, findCommandSwaps } from '../../../src/analysis/diff/compareCommands.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { describeServiceWait, serviceWaitOf } from '../../../src/analysis/services/serviceWaits.ts';
import { commandsByTable } from '../../../src/analysis/services/tables.ts';
import { callOfStep } from '../../../src/analysis/workload/callOfStep.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { reportHistory } from '../../../src/cli/check/historyReport.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { spanCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { neverNs } from '../../support/anySpeed.ts';
import { stepOf } from '../../support/nextSteps.ts';
import { serviceFolder, specificFindings } from '../../support/serviceCases.ts';
import { host, type ServiceServer, startPostgres, startRedis } from '../../support/serviceServers.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

function longestStep(trace: Trace, kind?: string) {
  const steps = createCheckReport(trace, null).criticalPath!.filter(({ what }) => what === (kind ?? what));
  return steps.reduce((a, b) => (b.ns > a.ns ? b : a));
}

const blockedLines = (trace: Trace) =>
  collectFindings(trace).flatMap(({ rule, location }) => (rule === 'behind-blocking-command' ? [location?.line] : []));

const slowAwaits = (trace: Trace) =>
  collectFindings(trace).flatMap(({ rule, message }) => (rule === 'slow-await' ? [translateText(message)] : []));

let servers: readonly ServiceServer[] | undefined;
afterAll(() => Promise.all(servers?.map((server) => server.stop()) ?? []));

async function prepare(cwd: string): Promise<NodeJS.ProcessEnv> {
  cpSync(serviceFolder, cwd, { recursive: true });
  // A link would put the path of this repository into the trace.
  if (servers === undefined)
    cpSync(join(serviceFolder, '../../node_modules'), join(cwd, '../node_modules'), { recursive: true, dereference: true });
  servers ??= await Promise.all([startPostgres(), startRedis()]);
  return {
    SERVICES: JSON.stringify({ postgres: { host, port: servers[0].port, user: 'postgres' }, redis: { host, port: servers[1].port } }),
  };
}

function casesOf(program: string, names: readonly string[], { level = 'full', recordsNames = true, thresholds = {} } = {}): Promise<Trace> {
  return traceOfRun({
    files: {},
    args: ['--level', level, ...(recordsNames ? [] : ['--no-names']), `${program}.mjs`, ...names],
    thresholds,
    prepare,
  });
}

const traceOfLoad = (name: string) => casesOf('loads', [name]);

describe('the commands of services', () => {
  it.each([
    [
      'a nested acquisition, and nothing in its corrected twin',
      'transactions',
      ['fixedKnex', 'nestedKnex', 'nestedKnexThen'],
      ['36: deadlock', '43: deadlock'],
    ],
    ['a query for each row', 'loads', ['queryPerRow'], ['100: sequential-awaits']],
  ])('finds %s', async (_, program, names, expected) => {
    expect(specificFindings(await casesOf(program, names))).toEqual(expected);
  });

  it('advises no command of Redis for queries of Postgres', async () => {
    const { suggestion } = collectFindings(await traceOfLoad('queryPerRow')).find(({ rule }) => rule === 'sequential-awaits')!;
    expect(translateText(suggestion!)).toBe('Read all rows with one query, such as a join or a list of ids.');
  });

  it('names the connection that a closing pool waits for', async () => {
    const findings = collectFindings(await casesOf('transactions', ['endedClient']));
    const { related, suggestion } = findings.find(({ rule }) => rule === 'deadlock' || rule === 'never-settled')!;
    expect([related[0].location.line, translateText(suggestion!)]).toEqual([170, expect.stringContaining('released')]);
  });

  it('points to explore if two calls have read a table before either wrote to it', async () => {
    const overlapIn = async (name: string) => createCheckReport(await traceOfLoad(name), null).overlap?.message;
    expect(await overlapIn('registersAtOnce')).toMatch(
      /read the table users\S* \(loads.mjs:22\) before either wrote to it \(loads.mjs:24\)/,
    );
    expect(stepOf(await traceOfLoad('registersAtOnce'))).toMatchObject({
      kind: 'explore',
      reason: expect.stringContaining('loads.mjs:24'),
    });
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

  it('names the command and the line that a run has waited for', async () => {
    const trace = await casesOf('loads', ['slowStatement']);
    expect(createCheckReport(trace, null).criticalPath).toContainEqual(
      expect.objectContaining({ name: 'archive', detail: 'Postgres SELECT pg_am' }),
    );
  });

  describe.each(['full', 'watch'] as const)('on a busy thread at level %s', (level) => {
    const withoutPolls = ['loop', 'messages', 'ticks', 'timers', 'sleep'];
    const withPolls = ['immediates', 'files', 'intervals'];

    it.each(withoutPolls)('does not blame Redis if the thread does not poll: %s', async (name) => {
      const trace = await casesOf('busy', [name], { level });
      expect(blockedLines(trace)).toEqual([]);
      const get = commandsOf(trace).find((command) => nameOf(trace, command) === 'Redis GET')!;
      expect(unreadFrom(trace, get)).toBeLessThan(endedAt(trace, get));
      expect(longestStep(trace).detail ?? '').not.toContain('Redis');
      // `runCases` calls the case by a computed name.
      const callers = Array.from(callsOf(trace).byWait.keys(), (wait) => trace.strings[trace.tasks.name[trace.waits.task[wait]!]!]);
      expect(callers).not.toContain('runCases');
    });

    it.each(withPolls)('finds a blocked command while %s fill the time between polls', async (name) => {
      const trace = await casesOf('busy', [name], { level });
      expect(blockedLines(trace)).toHaveLength(1);
    });

    it('does not blame a server that shares the thread', async () => {
      const trace = await casesOf('busy', ['ownServer'], { level });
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
    const trace = await casesOf('waits', cases, { level, thresholds: { stallNs: neverNs, lookNs: 1 } });
    const { waits, sources, spans } = trace;
    const waitsAt = (lines: readonly number[]) =>
      Array.from({ length: waits.count }, (_, wait) => wait).filter((wait) => lines.includes(sources.line[waits.source[wait]]));
    const linksAt = (lines: readonly number[]) => waitsAt(lines).map((wait) => commandOfWait(trace, wait));
    const [forCommands, forSleeps, forTimer, forPool] = [[13, 19, 28, 42, 65], [12, 18, 41], [23], [57]];
    const [afterSleep, inLoad, forHandler] = [[19], [42], [45]];
    expect(linksAt(forCommands).map((link) => `${link?.basis} ${link && hasFailed(trace, link.command)}`)).toEqual([
      'recorded false',
      // The pool has written it in the callback of the query before it.
      'presumed false',
      'recorded true',
      'recorded false',
      'recorded false',
    ]);
    expect(linksAt(forHandler).map((link) => link?.command)).toEqual([linksAt(inLoad)[0]?.command]);
    for (const lines of [forSleeps, forTimer, forPool])
      expect(new Set(waitsAt(lines).map((wait) => serviceWaitOf(trace, wait))), `${lines}`).toEqual(new Set([null]));
    const [queued] = waitsAt(afterSleep);
    expect(serviceWaitOf(trace, queued)?.queuedNs ?? 0).toBeLessThan(waits.endNs.at(queued) - waits.startNs.at(queued));
    expect(slowAwaits(trace).filter((message) => message.startsWith('GET /sleepsInAtomics'))).toEqual([]);
    const index = [...spans.name].findIndex(
      (name, span) => spans.kind[span] === spanCode.request && trace.strings[name] === 'GET /byAnotherName',
    );
    const path = Array.from(
      criticalPath(trace, { kind: 'span', index }),
      (step) => `${step.name} ${trace.strings[trace.spans.name[callOfStep(trace, step)?.span]]}`,
    );
    expect(path).toContain('load Postgres SELECT');
  });

  it('knows at level watch that a thread with short callbacks still polls', async () => {
    const trace = await casesOf('busy', ['popBesideCallbacks'], { level: 'watch' });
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
    const trace = await casesOf('busy', [name], { level });
    expect(slowAwaits(trace)).toContainEqual(expect.stringMatching(/^GET .* pop waited .* It waited for Redis BLPOP\.$/));
  });

  it('knows the line of a command that is answered during a closer look', async () => {
    const trace = await casesOf('busy', ['blockAcrossStall'], { level: 'watch' });
    expect(blockedLines(trace)).toEqual([expect.any(Number)]);
  });

  it('names the command of a pipeline that has held up a later one, not the first', async () => {
    const trace = await casesOf('busy', ['pipelined']);
    const get = commandsOf(trace).find((command) => nameOf(trace, command) === 'Redis GET')!;
    expect(trace.strings[get.ahead]).toBe('Redis BLPOP');
  });

  it('names a member of Promise.all only if it has settled last', async () => {
    const trace = await casesOf('busy', ['besideChild']);
    const pop = commandsOf(trace).find((command) => nameOf(trace, command) === 'Redis BLPOP')!;
    const { wait } = callsOf(trace).byCommand.get(pop)!;
    expect(serviceWaitOf(trace, wait)?.name).toBeUndefined();
    expect(createCheckReport(trace, null).criticalPath!.map(({ detail }) => detail)).not.toContain('for Redis BLPOP');
  });

  it('does not presume at level watch that an early answer has ended Promise.all or fetch', async () => {
    const trace = await casesOf('busy', ['beforeTimer'], { level: 'watch' });
    const pops = commandsOf(trace).filter((command) => nameOf(trace, command) === 'Redis BLPOP');
    expect(pops.map((pop) => callsOf(trace).byCommand.has(pop))).toEqual([false, false, false]);
  });

  it('does not count the time of a function that returns the promise of a command as queued', async () => {
    const trace = await casesOf('busy', ['returnedLate'], { level: 'watch' });
    const [first, second] = commandsOf(trace)
      .filter((command) => nameOf(trace, command) === 'Redis BLPOP')
      .map((pop) => ({ pop, service: serviceWaitOf(trace, callsOf(trace).byCommand.get(pop)?.wait ?? -1) }));
    expect(first!.service?.queuedNs ?? 0).toBe(0);
    expect(second!.service).toBeNull();
  });

  it('does not name a command for other work in the same wait', async () => {
    const trace = await casesOf('busy', ['besideHashing']);
    const wait = longestStep(trace, 'waited');
    expect([wait.name, wait.detail]).toEqual(['besideHashing', undefined]);
  });

  it('splits a slow wait at level watch, and records failures there without names', async () => {
    const trace = await casesOf('loads', ['slowQuery'], { level: 'watch', recordsNames: false });
    const texts = [...callsOf(trace).byWait.keys()].map((wait) => translateText(describeServiceWait(trace, serviceWaitOf(trace, wait)!)));
    expect(texts).toContainEqual(expect.stringMatching(/^Postgres command \(.* queued in the library, .* at the server\)$/));
    const failed = commandsOf(trace).filter((command) => hasFailed(trace, command));
    expect(failed.map((command) => nameOf(trace, command))).toEqual(['Postgres command']);
  });
});
