// `npm run record -- NAME…` records the stored traces whose names start with a NAME, or all. Linux and macOS only.
//
// A name is the path of a rule program, such as `deadlock/example.ts`, or that of a test below test/unit, such as `recorded/causes`.
// Traces are stored only with their announced findings, or if their test file passes, so use a quiet machine. Otherwise the exit code is 1.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { root } from '../e2e/support/runs.ts';
import { makeProject, requestIn, storedRunsFolder, withStoredPaths } from './recordingProject.ts';
import { recordRuleProgram } from './recordRuleProgram.ts';
import { corpus, judge, loadTraceOf } from './ruleCorpus.ts';
import { storedFolder, storedPathOf } from './storedRuleTraces.ts';

/** Returns what is wrong with the recording; nothing if it was stored. */
async function store(program: string, project: string): Promise<readonly string[]> {
  const cwd = join(project, 'run');
  rmSync(cwd, { recursive: true, force: true });
  mkdirSync(cwd);
  const path = await recordRuleProgram(program, cwd, { folder: join(project, 'rules'), ...requestIn(project, cwd) });
  writeFileSync(path, withStoredPaths(path, project));
  const { missed, unexpected } = judge(program, collectFindings(loadTraceOf(program, path)));
  const problems = [...missed.map((text) => `missed ${text}`), ...unexpected.map((text) => `unexpected ${text}`)];
  if (problems.length === 0) cpSync(path, storedPathOf(program));
  return problems;
}

function storeRunsOf(test: string, project: string): readonly string[] {
  const args = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--project=node', `test/unit/${test}.test.ts`];
  const env = { ...process.env, TEST_RECORDING_PROJECT: project, TEST_THOROUGH: 'true' };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' });
  if (status !== 0) return [stdout + stderr];
  rmSync(storedAt(test), { recursive: true, force: true });
  cpSync(join(project, 'fresh', basename(test)), storedAt(test), { recursive: true });
  return [];
}

function removeOutdated(): void {
  const current = new Set(corpus.map(storedPathOf));
  for (const entry of readdirSync(storedFolder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.name.endsWith('.ctrace') && !current.has(path)) rmSync(path);
  }
}

const tests = readdirSync(join(root, 'test/unit/recorded')).map((file) => `recorded/${basename(file, '.test.ts')}`);
const storedAt = (name: string): string => (tests.includes(name) ? join(storedRunsFolder, basename(name)) : storedPathOf(name));
const names = process.argv.slice(2);
const isChosen = (program: string): boolean =>
  names.length === 0 || names.some((name) => (name === '--missing' ? !existsSync(storedAt(program)) : program.startsWith(name)));
const chosen = [...corpus, ...tests].filter(isChosen);
const project = makeProject();
let stored = 0;
try {
  for (const program of chosen) {
    mkdirSync(dirname(storedAt(program)), { recursive: true });
    const problems = tests.includes(program) ? storeRunsOf(program, project) : await store(program, project);
    if (problems.length === 0) stored++;
    else console.log([`${program} was not stored:`, ...problems].join('\n    '));
  }
  removeOutdated();
} finally {
  rmSync(project, { recursive: true, force: true });
}
console.log(`${stored} of ${chosen.length} were stored.`);
process.exitCode = stored === chosen.length ? 0 : 1;
