// Runs the mappers of test/packages/mappers/programs/requests.mjs, and compares the commands of each request with the comments of that program.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceOfCommand } from '../../src/analysis/attribution/commandCalls.ts';
import { commandsOf, hasFailed, nameOf } from '../../src/analysis/attribution/commandFacts.ts';
import { allCallsOf } from '../../src/analysis/attribution/mergedCalls.ts';
import { ownerOf } from '../../src/analysis/attribution/owners.ts';
import { criticalPath } from '../../src/analysis/path/criticalPath.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import type { Command } from '../../src/model/trace/commands.ts';
import { root, runTraced } from '../e2e/support/runs.ts';

const program = join(root, 'test/packages/mappers/programs/requests.mjs');

export async function checkMappers(names: readonly string[], services: object): Promise<void> {
  const env = { ...process.env, SERVICES: JSON.stringify(services) };
  const ending = await runTraced(['--level', 'full', program, ...names], { node: process.execPath, env });
  assert.equal(ending.code, 0, ending.stderr);
  const { trace } = loadTrace(ending.trace);
  const { spans, sources, strings, waits } = trace;
  const calls = commandsOf(trace)
    .filter(({ role }) => role !== 'connect' && role !== 'other')
    .flatMap((command) => allCallsOf(trace, command).map((call) => ({ command, ...call })));
  const byRequest = Map.groupBy(calls, ({ task }) => ownerOf(trace, task)?.span ?? -1);
  for (const name of names) {
    const requests = [...byRequest].filter(([span]) => strings[spans.name[span]!] === `GET /${name}`);
    assert.equal(requests.length, 5, name);
    for (const [, own] of requests) {
      const lines = own.map(({ command, wait }) => `${sources.line[waits.source[wait]!]} ${nameOf(trace, command).split(' ')[1]}`);
      assert.deepEqual(lines.sort(), expectedOf(name).sort(), name);
      for (const { command, wait } of own) assert.equal(sourceOfCommand(trace, command), waits.source[wait], name);
      assert.ok(shareAnInput(own.map(({ command }) => command)), `${name}: a request has got the command of another one`);
    }
  }
}

export async function checkEarlyError(services: object): Promise<void> {
  const env = { ...process.env, SERVICES: JSON.stringify(services) };
  const ending = await runTraced(['--level', 'full', join(program, '../earlyError.mjs')], { node: process.execPath, env });
  const { trace } = loadTrace(ending.trace);
  const failed = commandsOf(trace).find((command) => hasFailed(trace, command))!;
  const { wait } = allCallsOf(trace, failed)[0]!;
  assert.equal(trace.sources.line[trace.waits.source[wait]!], 7);
  assert.ok(
    [...criticalPath(trace)].some(({ chain }) => chain?.wait === wait),
    'the critical path lacks the failed statement',
  );
}

/** The id of a request is in each of its commands that has values. */
function shareAnInput(commands: readonly Command[]): boolean {
  const inputs = commands.map(({ content }) => content?.inputs ?? []).filter(({ length }) => length > 0);
  return inputs[0]?.some((hash) => inputs.every((others) => others.includes(hash))) === true;
}

function expectedOf(name: string): string[] {
  const lines = readFileSync(program, 'utf8').split(/\r?\n/);
  const start = lines.indexOf(`  async ${name}() {`);
  return lines.slice(start, lines.indexOf('  },', start)).flatMap((line, at) => {
    const verbs = line.split('// sends ')[1]?.split(' ') ?? [];
    return verbs.map((verb) => `${start + at + 1} ${verb}`);
  });
}
