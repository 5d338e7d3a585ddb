// The commands of each tutorial print what the tutorial shows. support/tutorials.ts says how a tutorial is written.

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { makeFolder } from '../../e2e/support/runs.ts';
import { findProgram } from '../../support/serviceServers.ts';
import { follow, stepsOf, tutorialsFolder } from '../../support/tutorials.ts';

/** A line `…` stands for any lines, and ` …` at the end of a line for its rest. Times and counts may differ, but not source lines, exit codes, or a number alone on its line. */
function patternOf(shown: string): RegExp {
  const escaped = shown.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const anyTime = escaped.replaceAll(/\b[\d\\.]+ [nµm]?s\b/g, '[\\d.]+ [nµm]?s');
  const anyCount = anyTime.replaceAll(/(?<!code)(?<=\S) \d[\d,]*\b/g, ' [\\d,]+');
  return new RegExp(`^${anyCount.replaceAll(/^…\n/gm, '(?:.*\\n)*').replaceAll(/ …$/gm, '.*')}$`);
}

/** Moves the ports from 4100 to 4209, so that somebody can follow a tutorial while its test runs. */
function withOwnPorts(markdown: string): string {
  return markdown.replaceAll(/\b4[12]0\d\b/g, (port) => String(Number(port) + 10_000 + (process.pid % 1000) * 10));
}

/** The widths of the columns of `flows` depend on its times. */
function withoutAlignment(command: string, text: string): string {
  return command.startsWith('trace-concurrency flows ') ? text.replaceAll(/(?<=\w) {2,}/g, '  ') : text;
}

/** On a busy machine, the report of a run also has this time. */
function withoutCpuWait(text: string): string {
  return text
    .replace(/, of which [\d.]+ m?s went into waiting for a CPU: .*(?=\.$)/m, '')
    .replace(/^.+ waited [\d.]+ m?s for a CPU: [^.]*\.\n/m, '');
}

const tutorials = readdirSync(tutorialsFolder).filter((name) => name.endsWith('.md'));
const needsRedis = (name: string): boolean => readFileSync(join(tutorialsFolder, name), 'utf8').includes('$ redis-server');

it.each(tutorials.filter((name) => !needsRedis(name)))('%s shows what its commands print', checkTutorial);

describe.skipIf(!findProgram('postgres') || !findProgram('redis-server'))('with Postgres and Redis', () => {
  it.each(tutorials.filter(needsRedis))('%s shows what its commands print', checkTutorial);
});

async function checkTutorial(name: string): Promise<void> {
  const folder = makeFolder();
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const steps = stepsOf(withOwnPorts(readFileSync(join(tutorialsFolder, name), 'utf8')));
  expect(steps.map(({ kind }) => kind)).toContain('command');
  for await (const { command, shown, printed } of follow(steps, folder))
    expect(withoutAlignment(command, withoutCpuWait(printed)), command).toMatch(patternOf(withoutAlignment(command, shown)));
}

it('an output with another source line, exit code or word does not match', () => {
  const pattern = patternOf('Exit code 0 after 4.15 s.\n2 calls of 3 wait at a.js:21\n…\n');
  expect('Exit code 0 after 900 ms.\n2 calls of 4 wait at a.js:21\nmore\n').toMatch(pattern);
  expect('Exit code 1 after 4.15 s.\n2 calls of 3 wait at a.js:21\n').not.toMatch(pattern);
  expect('Exit code 0 after 4.15 s.\n2 calls of 3 wait at a.js:22\n').not.toMatch(pattern);
  expect('Exit code 0 after 4.15 s.\n2 calls of 3 ran at a.js:21\n').not.toMatch(pattern);
});
