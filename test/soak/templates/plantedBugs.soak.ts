// Plants the bugs of plantedBugs/TEMPLATE.ts one at a time, and expects the template's own tests to fail for each.
//
// The test files first run without a bug. With one, they run from the fastest to the slowest until one fails, and that one goes first
// for the next bug. The environment variable TEMPLATE selects one template.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { createInterface } from 'node:readline';
import { attempt, commandLine, type SoakResult } from '../soak.ts';

/** Replaces the only occurrence of `from` in `file`. */
type Bug = Readonly<Record<'name' | 'file' | 'from' | 'to', string>>;

interface Suite {
  readonly project: string;
  readonly flags: readonly string[];
  readonly files: string[];
}

const maxFileMs = 600_000;

/** Reads the script behind `npm test`, such as `node --test "test/*.test.ts"`. */
function readSuite(project: string): Suite {
  const [, ...flags] = (JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')).scripts.test as string).split(' ');
  const pattern: string = JSON.parse(flags.pop()!);
  return { project, flags, files: globSync(pattern, { cwd: project }) };
}

/** Returns the name of the first test that fails. Throws if the file hangs, because that tells a user nothing. */
async function findFailure({ project, flags }: Suite, file: string): Promise<string | null> {
  // Tests that are killed leave their files and processes behind. So they get a folder and a process group of their own.
  const env = { ...process.env, TMPDIR: join(project, '..'), NODE_COMPILE_CACHE: join(project, '../cache') };
  const args = [...flags, '--test-reporter=tap', file];
  const child = spawn(process.execPath, args, { cwd: project, env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
  const end = () => child.exitCode === null && child.signalCode === null && process.kill(-child.pid!, 'SIGKILL');
  const timer = setTimeout(end, maxFileMs);
  let failure: string | null = null;
  createInterface(child.stdout).on('line', (line) => {
    failure ??= /^\s*not ok \d+ - (.*)/.exec(line)?.[1] ?? null;
    if (failure !== null) end();
  });
  const [code] = await once(child, 'close');
  clearTimeout(timer);
  if (failure === null && code !== 0) throw new Error(`${file} has neither passed nor failed`);
  return failure;
}

async function sortByDuration(suite: Suite): Promise<void> {
  const durations = new Map<string, number>();
  for (const file of suite.files) {
    const startMs = performance.now();
    const failure = await findFailure(suite, file);
    if (failure !== null) throw new Error(`"${failure}" has failed`);
    durations.set(file, performance.now() - startMs);
  }
  suite.files.sort((a, b) => durations.get(a)! - durations.get(b)!);
}

async function catchBug(suite: Suite, { file, from, to }: Bug): Promise<string> {
  const path = join(suite.project, file);
  const parts = readFileSync(path, 'utf8').split(from);
  if (parts.length !== 2) throw new Error(`${file} contains "${from}" ${parts.length - 1} times`);
  // Throws for a syntax error, which would fail any test.
  stripTypeScriptTypes(parts.join(to));
  writeFileSync(path, parts.join(to));
  try {
    for (const [index, test] of suite.files.entries()) {
      const failure = await findFailure(suite, test);
      if (failure === null) continue;
      suite.files.unshift(...suite.files.splice(index, 1));
      return `caught by "${failure}"`;
    }
    throw new Error('the bug has survived all tests');
  } finally {
    writeFileSync(path, parts.join(from));
  }
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const templates = readdirSync(join(import.meta.dirname, 'plantedBugs')).map((file) => basename(file, '.ts'));
  for (const template of process.env.TEMPLATE ? [process.env.TEMPLATE] : templates) {
    const { bugs } = (await import(`./plantedBugs/${template}.ts`)) as { bugs: readonly Bug[] };
    const parent = mkdtempSync(join(tmpdir(), 'planted-'));
    try {
      execFileSync(process.execPath, [commandLine, 'new', template, join(parent, template)]);
      const suite = readSuite(join(parent, template));
      const control = await attempt(`${template} without a bug`, () => sortByDuration(suite));
      yield control;
      if (control.hasPassed) for (const bug of bugs) yield await attempt(`${template}, ${bug.name}`, () => catchBug(suite, bug));
    } finally {
      rmSync(parent, { recursive: true, force: true, maxRetries: 5 });
    }
  }
}
