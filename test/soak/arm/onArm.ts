// The tests of the soak `arm` that `npm test` doesn't have in this form.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { readCatalog } from '../../../src/scaffold/catalog.ts';
import { commandLine, exportLinesOf, makeFolder, root, runTraced } from '../../e2e/support/runs.ts';
import { checkAtAnySpeed } from '../../support/recordRuleProgram.ts';
import { corpus, corpusFolder } from '../../support/ruleCorpus.ts';
import { checkRunner } from '../../support/runners/checkRunner.ts';
import { jest, mocha, nodeTest, playwright, vitest } from '../../support/runners/setups.ts';
import { workloads } from '../soak.ts';
import { runnersFolder, templatesFolder } from './emulator.ts';

const node = process.execPath;

/** Also checks that the run was on ARM, and that each thread used the addon. */
function loadArmTrace(path: string): Trace {
  const { trace } = loadTrace(path);
  expect([trace.header.machine.architecture, ...new Set(trace.threads.map(({ writeMode }) => writeMode))]).toEqual(['arm64', 'mapped']);
  return trace;
}

it('the addon finds the line of an endless loop', async () => {
  const cwd = makeFolder();
  const spin = 'function spin(endMs) {\n  for (;;) if (Date.now() > endMs) process.kill(process.pid, "SIGKILL");\n}';
  writeFileSync(join(cwd, 'spin.cjs'), `${spin}\nsetTimeout(() => spin(Date.now() + 3000), 100);`);
  const { trace } = await runTraced(['spin.cjs'], { node, cwd });
  expect(collectFindings(loadArmTrace(trace))).toMatchObject([{ rule: 'event-loop-blocked', name: 'spin', location: { line: 2 } }]);
});

it('a killed process has lost no call', async () => {
  const calls = 50_000;
  const { trace, signal } = await runTraced(['--level', 'full', join(workloads, 'awaits.mjs'), String(calls), 'SIGKILL'], { node });
  expect([signal, loadArmTrace(trace).header.lostAtMost]).toEqual(['SIGKILL', 0]);
  expect(exportLinesOf(trace, 'task').length).toBeGreaterThan(calls);
});

// The command line runs natively: it reads its process group from /proc/self/stat, in which qemu has zeros.
it('Ctrl+C in a terminal ends a program that hangs, and its timer is reported', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), 'setInterval(() => {}, 1e6);\nconsole.log(process.arch);');
  const command = `exec "${readlinkSync('/proc/self/exe')}" "${commandLine}" run --quiet --node "${node}" --out a.ctrace app.cjs`;
  const terminal = spawn('script', ['-qec', command, '/dev/null'], { cwd, stdio: ['pipe', 'pipe', 'inherit'] });
  const [output] = await once(terminal.stdout, 'data');
  await setTimeout(2000);
  terminal.stdin.write('\u0003');
  await once(terminal, 'close');
  const { trace } = loadTrace(join(cwd, 'a.ctrace'));
  expect([String(output).trim(), trace.header.ended?.signal]).toEqual(['arm64', 'SIGINT']);
  expect(collectFindings(trace)).toMatchObject([{ rule: 'keeps-process-open', location: { line: 1 } }]);
});

it('an npm script is traced, and gets its arguments', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts: { test: 'node app.cjs' } }));
  writeFileSync(join(cwd, 'app.cjs'), 'console.log(process.arch, process.argv[2]);');
  const { trace, stdout, code } = await runTraced(['--', 'npm', 'test', '--silent', '--', 'a & b'], { node, cwd });
  expect([stdout, code]).toEqual(['arm64 a & b\n', 0]);
  expect(loadArmTrace(trace).lanes.map(({ name }) => name)).toContain('app.cjs');
});

describe('the rule corpus', () => {
  const hasFinding = (program: string): boolean => readFileSync(join(corpusFolder, program), 'utf8').includes('// finds: ');
  const firstOfEachRule = Array.from(Map.groupBy(corpus.filter(hasFinding), dirname).values(), ([first]) => first);
  it.each(process.env.ARM_CORPUS === 'all' ? corpus : firstOfEachRule)('%s', async (program) => {
    const { missed, unexpected } = await checkAtAnySpeed(program, node);
    expect([...missed, ...unexpected], JSON.stringify({ missed, unexpected })).toEqual([]);
  });
});

it.each([
  ['node:test', nodeTest],
  ['Vitest', vitest('--pool=forks')],
  ['Jest', jest('babel-jest')],
  ['Mocha', mocha()],
  ['Playwright Test', playwright('module')],
])('the test runner %s has the same results, and its tests are recorded', (_name, setup) => checkRunner(setup, runnersFolder, node));

/** The five servers of Raft hold elections in real time, for which emulation is too slow. */
const templates = readCatalog(join(root, 'dist/templates.json')).filter(({ id }) => id !== 'raft');

it.each(templates)('the example of $id runs, and its trace has tasks', async ({ id, start }) => {
  const { trace, code, stderr } = await runTraced([start], { node, cwd: join(templatesFolder, id) });
  expect(code, stderr).toBe(0);
  expect(loadArmTrace(trace).tasks.count).toBeGreaterThan(10);
});
