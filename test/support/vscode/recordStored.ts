// `npm run record:editor -- NAME…` records these traces and results of searches in test/fixtures/editor, or all of them. Linux only.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { copyNode } from '../nodes.ts';
import { root } from './server.ts';
import { copyRelocated, newProjectPath, searches, storedFolder, storedProject } from './stored.ts';

const names = process.argv.slice(2);
const isWanted = (name: string): boolean => names.length === 0 || names.includes(name);
const project = newProjectPath();
const traces = join(project, '.trace-concurrency');

/** The project has all that a trace can name: the programs, the tracer, and the Node.js that the editor uses in the tests. */
function makeProject(): void {
  mkdirSync(join(project, 'tmp'), { recursive: true });
  for (const [source, target] of [
    ['test/fixtures/workspace', '.'],
    ['test/fixtures/editor/programs', '.'],
    ['test/programs/flakyBank', 'bank'],
    ['test/fixtures/takeover.cjs', 'takeover/takeover.cjs'],
    ['test/programs/nodes/runners.cjs', 'runners.cjs'],
    ['dist', 'tracer'],
  ])
    cpSync(join(root, source), join(project, target), { recursive: true });
  copyNode(process.execPath, join(project, 'bin/node'));
  writeFileSync(join(project, 'invalid.ts'), 'const half: string = ;\n');
  writeFileSync(join(project, 'nowhere.cjs'), "throw 'no stack';\n");
  writeFileSync(join(project, 'enough'), '');
  writeFileSync(join(project, 'takeover/package.json'), '{}');
}

/** Returns the output. @throws Error if the command line does not end with `code` */
function runCommandLine(cwd: string, args: readonly string[], code: number, variables: NodeJS.ProcessEnv = {}): string {
  rmSync(traces, { recursive: true, force: true });
  mkdirSync(traces);
  const env = { PATH: `${project}/bin:/usr/bin:/bin`, HOME: join(project, 'tmp'), TMPDIR: join(project, 'tmp'), ...variables };
  const done = spawnSync('node', [join(project, 'tracer/cli.cjs'), ...args], { cwd: join(project, cwd), env, encoding: 'utf8' });
  if (done.status !== code) throw new Error(`${args.join(' ')} ended with ${done.status}:\n${done.stdout}${done.stderr}`);
  return done.stdout;
}

function storeRun(name: string, args: readonly string[], code = 0, variables: NodeJS.ProcessEnv = {}): void {
  if (!isWanted(name)) return;
  const out = join(traces, `${name}.ctrace`);
  runCommandLine('.', ['run', '--quiet', '--out', out, ...args], code, variables);
  copyRelocated(out, join(storedFolder, `${name}.ctrace`), project, storedProject);
}

function storeSearch(name: keyof typeof searches, code: number): void {
  if (!isWanted(name)) return;
  const { cwd, args } = searches[name];
  const report = runCommandLine(cwd, ['explore', '--json', '--out', join(traces, `${name}.schedule.json`), ...args], code);
  writeFileSync(join(traces, 'report.json'), report);
  rmSync(join(storedFolder, name), { recursive: true, force: true });
  for (const file of readdirSync(traces).filter((each) => /\.(json|ctrace)$/.test(each)))
    copyRelocated(join(traces, file), join(storedFolder, name, file), project, storedProject);
}

try {
  makeProject();
  storeRun('words', ['two words.ts']);
  storeRun('report', ['report.ts']);
  storeRun('invalid', ['invalid.ts'], 1);
  storeRun('unlucky', ['bank.mjs'], 1, { UNLUCKY: '1' });
  storeRun('lucky', ['bank.mjs']);
  storeRun('values', ['--variables', 'terms.mjs']);
  storeRun('runners', ['--instances', 'OfAnotherProgram', 'runners.cjs']);
  storeRun('instances', ['--instances', 'Runner', '--node-state', 'phase', 'runners.cjs']);
  storeRun('wrong', ['wrong.ts']);
  storeRun('nowhere', ['nowhere.cjs'], 1);
  // Buffered recording writes many frames, which test/ui/live.test.ts delivers in parts.
  storeRun('crawl', ['--write-mode', 'buffered', 'crawl.mjs']);
  storeSearch('takeover', 1);
  storeSearch('race', 1);
  const test = join(project, 'bank/bank.test.js');
  writeFileSync(test, readFileSync(test, 'utf8').replace('await setTimeout(20)', 'await first'));
  storeSearch('fixedRace', 0);
} finally {
  rmSync(project, { recursive: true, force: true });
}
