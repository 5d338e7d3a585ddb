// Runs the cases of test/packages/libraries/programs/services, and checks their findings and the calls that their commands belong to.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { callsOf, sourceOfCommand } from '../../src/analysis/attribution/commandCalls.ts';
import { commandsOf, nameOf } from '../../src/analysis/attribution/commandFacts.ts';
import { happensBefore, indexClocks } from '../../src/analysis/clocks/clocks.ts';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { runTraced } from '../../src/host/launch/runTraced.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import type { Thresholds } from '../../src/model/contract/launch.ts';
import type { LevelOption } from '../../src/model/contract/levels.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { activityOutcomes } from '../../src/model/vocabulary.ts';
import { translateText } from '../../src/text/translate.ts';
import { recordedBytesOf } from './recordedBytes.ts';

const root = join(import.meta.dirname, '../..');
export const serviceFolder: string = join(root, 'test/packages/libraries/programs/services');

export interface CaseOptions {
  /** By service: the options of its clients. */
  readonly services: object;
  /** For traces. */
  readonly folder: string;
  readonly client?: object;
  /** Further environment variables. */
  readonly env?: NodeJS.ProcessEnv;
  readonly level?: LevelOption;
  readonly recordsNames?: boolean;
  readonly thresholds?: Partial<Thresholds>;
}

let runs = 0;

export function recordCases(program: string, names: readonly string[], options: CaseOptions) {
  return recordProgram(join(serviceFolder, `${program}.mjs`), names, options);
}

export async function recordProgram(path: string, args: readonly string[], options: CaseOptions) {
  const { services, folder, client = {}, level = 'full', recordsNames = true, thresholds } = options;
  const file = join(folder, `${++runs}.ctrace`);
  let output = '';
  const { ended, failure } = await runTraced({
    kind: 'program',
    command: [path, ...args],
    cwd: serviceFolder,
    environment: { ...process.env, ...options.env, SERVICES: JSON.stringify(services), CLIENT_OPTIONS: JSON.stringify(client) },
    level,
    recordsNames,
    ...(thresholds && { thresholds }),
    out: file,
    preload: join(root, 'dist/preload.cjs'),
    onOutput: (text) => {
      output += text;
    },
  });
  assert.ok(failure === null && (ended.code === 0 || ended.signal === 'SIGTERM'), output);
  return { file, output, trace: loadTrace(file).trace };
}

/** These inform about any program that waits long or is stopped, or about a slow machine. */
const general = new Set(['slow-await', 'keeps-process-open', 'never-settled']);

/** `line: rule`, sorted. */
export function specificFindings(trace: Trace): readonly string[] {
  return collectFindings(trace)
    .filter(({ rule, severity }) => rule !== 'event-loop-blocked' && !(general.has(rule) && severity === 'information'))
    .map(({ location, rule }) => `${location?.line}: ${rule}`)
    .sort();
}

/** The cases must have the findings that their comments announce, and no others. */
export async function checkFindings(program: string, names: readonly string[], options: CaseOptions): Promise<void> {
  const { trace } = await recordCases(program, names, options);
  const announced = readFileSync(join(serviceFolder, `${program}.mjs`), 'utf8')
    .split('\n')
    .flatMap((line, at) => {
      const [, cases = '', rule] = /\/\/ ([\w ]+): ([a-z-]+)$/.exec(line) ?? [];
      return cases.split(' ').some((name) => names.includes(name)) ? [`${at + 1}: ${rule}`] : [];
    });
  assert.deepEqual(specificFindings(trace), announced.sort());
}

/** By case of transactions.mjs: the code at the first related location of its first finding, and the advice of that. */
export const explanations: Readonly<Record<string, readonly [RegExp, RegExp]>> = {
  nestedReturned: [/db\.transaction\(/, /inner query/],
  nestedIsolated: [/db\.transaction\(/, /inner query/],
  nestedNamed: [/db\.transaction\(/, /inner query/],
  endedClient: [/pool\.connect\(/, /released/],
  keptClient: [/pool\.connect\(/, /released/],
};

/** The finding must name the line that took the connection, and no other finding may be called its consequence. */
export async function checkExplanation(name: string, options: CaseOptions): Promise<void> {
  const { trace } = await recordCases('transactions', [name], options);
  const findings = collectFindings(trace);
  const { related, suggestion } = findings.find(({ rule }) => rule === 'deadlock' || rule === 'never-settled')!;
  const lines = readFileSync(join(serviceFolder, 'transactions.mjs'), 'utf8').split('\n');
  const [code, advice] = explanations[name]!;
  assert.doesNotMatch(findings.map((each) => each.suggestion && translateText(each.suggestion)).join(), /may follow/);
  assert.match(lines[(related[0]?.location.line ?? 0) - 1] ?? '', code);
  for (const { location, message } of related)
    if (lines[location.line - 1]!.startsWith('async function')) assert.doesNotMatch(translateText(message), /since this line/);
  assert.match(translateText(suggestion!), advice);
  for (const begin of commandsOf(trace).filter(({ role }) => role === 'begin'))
    assert.doesNotMatch(lines[trace.sources.line[sourceOfCommand(trace, begin)]! - 1]!, /allSettled/, 'the line of a caller');
}

const sql = ['Postgres SELECT pg_class', 'Postgres SELECT pg_am', 'Postgres DELETE missing'];
const redis = ['Redis SET', 'Redis GET', 'Redis INCR'];
const mysql = ['MySQL SELECT engines', 'MySQL SELECT collations', 'MySQL DELETE missing'];
const commandsOfClient: Readonly<Record<string, readonly string[]>> = {
  ...{ pgPool: sql, pgClient: sql, knex: sql, postgresJs: sql, ioredis: redis, nodeRedis: redis },
  ...{ mysql, mariadb: mysql },
  mongodb: ['MongoDB insert orders', 'MongoDB find users', 'MongoDB update stock'],
};

/** Each command of clients.mjs must belong to its function, and the trace must have none of its secrets. */
export async function checkClients(clients: readonly string[], options: CaseOptions): Promise<void> {
  const { trace, file } = await recordCases('clients', clients, options);
  const callers = ['sendsFirst', 'sendsSecond', 'sendsThird'];
  const expected = clients.flatMap((client) =>
    commandsOfClient[client]!.flatMap((name, at) => Array(12).fill(`${name} by ${callers[at]}`)),
  );
  const names = new Set(clients.flatMap((client) => commandsOfClient[client]));
  const found = commandsOf(trace)
    .filter((command) => names.has(nameOf(trace, command)))
    .map((command) => `${nameOf(trace, command)} by ${waiterOf(trace, callsOf(trace).byCommand.get(command)?.wait ?? -1)}`);
  assert.deepEqual(found.sort(), expected.sort());
  assert.deepEqual(trace.header.gaps, []);
  assert.doesNotMatch(`${trace.strings.join()}${recordedBytesOf(file)}`, /hush/i);
}

/** A case of outcomes.mjs must end with the commands that it prints, and have no other one that is not known to have succeeded. */
export async function checkOutcomes(name: string, options: CaseOptions): Promise<void> {
  const { trace, output } = await recordCases('outcomes', [name], options);
  const expected = output.trim().split('\n');
  const found = commandsOf(trace)
    .filter(({ role }) => role !== 'connect')
    .map((command) => `${nameOf(trace, command)}: ${activityOutcomes[trace.spans.outcome[command.span]!]}`);
  assert.deepEqual(found.slice(-expected.length), expected);
  assert.deepEqual(
    found.slice(0, -expected.length).filter((line) => !line.endsWith(': succeeded')),
    [],
  );
  assert.ok(!trace.strings.some((text) => text.includes('not understood')), 'the decoding has ended');
}

function waiterOf({ strings, tasks, waits }: Trace, wait: number): string {
  return wait < 0 ? 'nobody' : strings[tasks.name[waits.task[wait]!]!]!;
}

/** Each job must happen before its worker, and its publication before the subscriber, in three processes. */
export async function checkBroker(options: CaseOptions): Promise<void> {
  // A channel with at most three digits is a name that the trace may have, and a pid can be that short.
  const { trace, file } = await recordCases('broker', [], { ...options, env: { QUEUE: `hush${Date.now()}` } });
  const clocks = indexClocks(trace);
  const eventOf = (text: string): number => Array.from(trace.events.name).findIndex((name) => trace.strings[name]!.trim() === text);
  const precedes = (a: string, b: string): boolean => happensBefore(clocks, eventOf(a), eventOf(b));
  for (let order = 0; order < 5; order++) {
    assert.ok(precedes(`ordered ${order}`, `shipped ${order}`), `job ${order}`);
    assert.ok(precedes(`shipped ${order}`, `notified ${order}`), `publication ${order}`);
  }
  assert.doesNotMatch(recordedBytesOf(file), /hush/i);
}
