// `npm run record -- NAME…` records the stored traces of the rule programs whose paths start with a name, or of all. Linux and macOS only.
//
// A trace is stored only if it has the announced findings, so use a quiet machine. The exit code is 1 if one was not stored.

import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { describeMachine } from '../../src/host/system/machine.ts';
import { packRun } from '../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { programs, root } from '../e2e/support/runs.ts';
import { recordRuleProgram } from './recordRuleProgram.ts';
import { corpus, judge, loadTraceOf } from './ruleCorpus.ts';
import { storedFolder, storedPathOf, storedProject } from './storedRuleTraces.ts';

/** Has all that a trace can name: the programs, Node.js and the tracer. Its path is as long as the stored one, which replaces it in place. */
function makeProject(): string {
  const randomLetters = 6;
  const project = mkdtempSync(`${realpathSync('/tmp')}/`.padEnd(storedProject.length - randomLetters, 'r'));
  if (project.length !== storedProject.length) throw new Error(`${project}: expected a path of ${storedProject.length} characters`);
  for (const part of ['rules', 'locks']) cpSync(join(programs, part), join(project, part), { recursive: true });
  cpSync(join(root, 'dist'), join(project, 'tracer'), { recursive: true });
  cpSync(process.execPath, join(project, 'bin/node'));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  return project;
}

function withStoredPaths(path: string, project: string): Buffer {
  const { manifest, threads, damage } = readRecordedRun(path);
  const replace = (bytes: Uint8Array): Buffer =>
    Buffer.from(Buffer.from(bytes).toString('latin1').replaceAll(project, storedProject), 'latin1');
  const run = {
    manifest: JSON.parse(JSON.stringify(manifest).replaceAll(project, storedProject)),
    threads: threads.map((thread) => ({
      ...thread,
      frames: thread.frames.map((frame) => ({ ...frame, payload: replace(frame.payload) })),
    })),
    damage,
  };
  return Buffer.concat([...packRun(run)]);
}

/** Returns what is wrong with the recording; nothing if it was stored. */
async function store(program: string, project: string): Promise<readonly string[]> {
  const cwd = join(project, 'run');
  rmSync(cwd, { recursive: true, force: true });
  mkdirSync(cwd);
  const { instance: _, ...machine } = describeMachine();
  const path = await recordRuleProgram(program, cwd, {
    folder: join(project, 'rules'),
    node: join(project, 'bin/node'),
    preload: join(project, 'tracer/preload.cjs'),
    environment: { PATH: '/usr/bin:/bin', HOME: project, TMPDIR: cwd },
    machine: { ...machine, hostname: 'example' },
  });
  writeFileSync(path, withStoredPaths(path, project));
  const { missed, unexpected } = judge(program, collectFindings(loadTraceOf(program, path)));
  const problems = [...missed.map((text) => `missed ${text}`), ...unexpected.map((text) => `unexpected ${text}`)];
  if (problems.length === 0) cpSync(path, storedPathOf(program));
  return problems;
}

function removeOutdated(): void {
  const current = new Set(corpus.map(storedPathOf));
  for (const entry of readdirSync(storedFolder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.name.endsWith('.ctrace') && !current.has(path)) rmSync(path);
  }
}

const names = process.argv.slice(2);
const isChosen = (program: string): boolean =>
  names.length === 0 || names.some((name) => (name === '--missing' ? !existsSync(storedPathOf(program)) : program.startsWith(name)));
const chosen = corpus.filter(isChosen);
const project = makeProject();
let stored = 0;
try {
  for (const program of chosen) {
    mkdirSync(dirname(storedPathOf(program)), { recursive: true });
    const problems = await store(program, project);
    if (problems.length === 0) stored++;
    else console.log([`${program} was not stored:`, ...problems].join('\n    '));
  }
  removeOutdated();
} finally {
  rmSync(project, { recursive: true, force: true });
}
console.log(`${stored} of ${chosen.length} traces were stored.`);
process.exitCode = stored === chosen.length ? 0 : 1;
