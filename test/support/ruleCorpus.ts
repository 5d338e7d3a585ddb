// Runs the programs in test/programs/rules, and compares their findings with their comments.

import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { collectFindings } from '../../src/analysis/findings/collectFindings.ts';
import type { Finding } from '../../src/analysis/findings/finding.ts';
import { startCommandLine } from '../../src/host/system/commandLineProcess.ts';
import { loadInvariants } from '../../src/host/traces/loadInvariants.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import type { LevelOption } from '../../src/model/contract/levels.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { translateText } from '../../src/text/translate.ts';
import { record } from '../e2e/support/record.ts';
import { commandLine, makeFolder, programs } from '../e2e/support/runs.ts';
import { renameIdentifiers } from './renameIdentifiers.ts';

export const corpusFolder: string = join(programs, 'rules');

/** `deadlock/twoLocks.ts`. Each folder is named after a rule. */
export const corpus: readonly string[] = readdirSync(corpusFolder).flatMap((rule) =>
  readdirSync(join(corpusFolder, rule))
    .filter((file) => /\.[cm]?[jt]s$/.test(file))
    .map((file) => `${rule}/${file}`),
);

/** The first line of a program that needs options. */
const nodeOptions = /^\/\/ NODE_OPTIONS=(?<NODE_OPTIONS>.*)/;
const invariantsOption = /^\/\/ --invariants ([^\s,]+)/;
/** What a program prints when it hangs. */
const stopRequest = 'stop me';
/** After a program has asked to be stopped. Rules ignore shorter waits when a program is stopped. */
const stopDelayMs = 1300;

/** Is called before the trace at `path` is deleted. */
type Inspect = (path: string, trace: Trace) => void;

export interface Verdict {
  /** Announced by a comment, and among the first three findings, or as many as are announced. */
  readonly found: readonly string[];
  readonly missed: readonly string[];
  readonly unexpected: readonly string[];
}

/** Judges the findings of all rules. `isExcused` selects those to ignore; it is not asked about the rule that the program is written for. */
export async function checkProgram(
  program: string,
  node = process.execPath,
  isExcused = (_: Finding) => false,
  inspect?: Inspect,
): Promise<Verdict> {
  const all = await findingsOf(program, node, 'full', corpusFolder, inspect);
  const findings = all.filter((finding) => program.startsWith(`${finding.rule}/`) || !isExcused(finding));
  const actual = findings.map(({ location, rule, message }) => `${location?.line}: ${rule}: ${translateText(message)}`);
  const expected = announcedIn(program);
  const found = expected.filter((pattern) => actual.slice(0, Math.max(3, expected.length)).some((text) => matches(text, pattern)));
  return {
    found,
    missed: expected.filter((pattern) => !found.includes(pattern)),
    unexpected: actual.filter((text) => !expected.some((pattern) => matches(text, pattern))),
  };
}

/** Judges the lines and rules of the findings of a copy in which the program's own identifiers have meaningless names. */
export async function checkRenamed(program: string, node = process.execPath, isExcused = (_: Finding) => false): Promise<Verdict> {
  const folder = makeFolder();
  const all = await findingsOf(program, node, 'full', copyRenamed(program, folder));
  rmSync(folder, { recursive: true, force: true });
  const findings = all.filter((finding) => program.startsWith(`${finding.rule}/`) || !isExcused(finding));
  const actual = findings.map(({ location, rule }) => `${location?.line}: ${rule}`);
  const expected = announcedIn(program).map((pattern) => pattern.split(': ', 2).join(': '));
  return {
    found: expected.filter((each) => actual.includes(each)),
    missed: expected.filter((each) => !actual.includes(each)),
    unexpected: actual.filter((each) => !expected.includes(each)),
  };
}

/** Returns the folder of the copied corpus. The locks outside of it stand for libraries, and keep their names. */
function copyRenamed(program: string, folder: string): string {
  const copy = join(folder, 'rules');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const part of ['locks', join('rules', dirname(program))]) cpSync(join(programs, part), join(folder, part), { recursive: true });
  const read = (file: string): string => readFileSync(join(copy, file), 'utf8');
  const imported = (pattern: RegExp): string[] => (read(program).match(pattern) ?? []).map((path) => join(dirname(program), path));
  const own = [program, ...imported(/(?<=from ')\.\/[^']+/g)];
  const renamed = renameIdentifiers(own.map(read), imported(/(?<=from ')\.\.\/[^']+/g).map(read));
  for (const [at, file] of own.entries()) writeFileSync(join(copy, file), renamed[at]!);
  return copy;
}

/** `// finds: never-settled: load never settled…`, where `…` stands for any text. */
function announcedIn(program: string): readonly string[] {
  const lines = readFileSync(join(corpusFolder, program), 'utf8').split('\n');
  return lines.flatMap((line, at) =>
    line
      .split('// finds: ')
      .slice(1)
      .map((text) => `${at + 1}: ${text.trim()}`),
  );
}

function matches(text: string, pattern: string): boolean {
  return new RegExp(`^${pattern.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll('…', '.*')}$`, 's').test(text);
}

export async function findingsOf(
  program: string,
  node: string,
  level: LevelOption = 'full',
  folder = corpusFolder,
  inspect?: Inspect,
): Promise<readonly Finding[]> {
  const [cwd, file] = [makeFolder(), join(folder, program)];
  const source = readFileSync(file, 'utf8');
  const isStopped = source.includes(stopRequest);
  const env = { ...process.env, ...nodeOptions.exec(source)?.groups };
  const args = ['--level', level, file];
  const trace = isStopped ? await recordUntilStopped(args, node, cwd) : (await record(args, { node, cwd, env })).trace;
  const invariants = invariantsOption
    .exec(source)
    ?.slice(1)
    .flatMap((path) => loadInvariants(join(corpusFolder, dirname(program), path)));
  const loaded = Object.assign(loadTrace(trace).trace, { invariants });
  const findings = collectFindings(loaded);
  inspect?.(trace, loaded);
  for (const folder of [cwd, dirname(trace)]) rmSync(folder, { recursive: true, force: true });
  return findings;
}

/** Stops the program as a user does, with a signal to the command line, or on Windows with Stop Program. Returns the path of the trace. */
async function recordUntilStopped(args: readonly string[], node: string, cwd: string): Promise<string> {
  const command = [commandLine, 'run', '--quiet', '--out', 'run.ctrace', '--node', node, ...args];
  const { child, cut } = startCommandLine(process.execPath, command, cwd, {});
  const stop = process.platform === 'win32' ? cut : () => child.kill('SIGTERM');
  child.stderr!.resume();
  child.stdout!.on('data', (chunk: Buffer) => {
    if (chunk.includes(stopRequest)) void setTimeout(stopDelayMs).then(stop);
  });
  await once(child, 'close');
  return join(cwd, 'run.ctrace');
}
