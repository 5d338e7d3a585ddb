// Runs test/programs/databases/sqlite.mjs with and without the tracer, and compares its commands with its comments.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { callsOf, sourceOfCommand } from '../../src/analysis/attribution/commandCalls.ts';
import { commandsOf, nameOf } from '../../src/analysis/attribution/commandFacts.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import type { Command } from '../../src/model/trace/commands.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { programs, run, runTraced } from '../e2e/support/runs.ts';

const program = join(programs, 'databases/sqlite.mjs');

/** `library`: the path of better-sqlite3; empty for node:sqlite. */
export async function checkSqlite(node: string, library: string): Promise<void> {
  const env = { ...process.env, LIBRARY: library };
  const alone = await run(node, [program], { env });
  const traced = await runTraced(['--level', 'full', program], { node, env });
  expect(traced.stdout).toBe(alone.stdout);
  expect(withoutPid(traced.stderr)).toBe(withoutPid(alone.stderr));

  const { trace } = loadTrace(traced.trace);
  const commands = commandsOf(trace);
  const lines = readFileSync(program, 'utf8').split(/\r?\n/);
  const expected = lines.flatMap((line, at) => (line.includes('; // ') ? `${at + 1} SQLite ${line.split('; // ')[1]}` : []));
  expect(commands.map((command) => describeCommand(trace, command))).toEqual(expected);

  const insert = commands.find(({ role }) => role === 'write')!;
  const { task, wait } = callsOf(trace).byCommand.get(insert)!;
  expect([trace.strings[trace.tasks.name[task]!], wait]).toEqual(['book', -1]);
  const guest = insert.content!.inputs[0];
  expect(guest).toBeGreaterThan(0);
  for (const { content } of commands.filter(({ role }) => role === 'read').slice(0, 3))
    expect(content).toMatchObject({ inputs: [guest], columns: ['guest'], cells: [[guest]] });

  const bytes = readFileSync(traced.trace);
  expect(bytes.includes('UPDATE seats SET guest = $1')).toBe(true);
  expect(bytes.includes('planted')).toBe(false);
}

function withoutPid(text: string): string {
  return text.replaceAll(/\(node:\d+\)/g, '');
}

function describeCommand(trace: Trace, command: Command): string {
  const line = trace.sources.line[sourceOfCommand(trace, command)];
  const outcome = trace.strings[trace.spans.detail[command.span]!] || command.content?.count;
  return [line, nameOf(trace, command), outcome, command.isInTransaction ? '+' : ''].join(' ').trim();
}
