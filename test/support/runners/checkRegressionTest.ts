// Generates a regression test for a flaky test, and runs it in another folder: without the package, before the fix, and after it.

import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, realpathSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { regressionTest } from '../../../src/extension/explore/regressionTest.ts';
import { describeProject, testCommand } from '../../../src/extension/tests/testCommand.ts';
import { readFailure } from '../../../src/host/explore/savedFailure.ts';
import { commandLine, makeFolder, root, run } from '../../e2e/support/runs.ts';

export interface FlakyProject {
  /** The name of the test file, and its first lines, which define `it` and `store`. */
  readonly name: string;
  readonly header: string;
  readonly manifest: object;
  /** The folder whose node_modules contains the runner. */
  readonly packages?: string;
}

/** It is a package, because the real path of a package differs between machines. */
const store = `const { stat } = require('node:fs');
exports.isLoaded = false;
exports.load = () => new Promise((resolve) => stat('.', () => resolve((exports.isLoaded = true))));`;

const body = `it('loads', async () => {
  void store.load();
  await new Promise((resolve) => setTimeout(resolve, 20));
  if (!store.isLoaded) throw new Error('too late in ' + process.cwd() + '/data');
});`;

/** @throws AssertionError */
export async function checkRegressionTest(project: FlakyProject): Promise<void> {
  const parent = realpathSync(makeFolder());
  const [author, colleague] = [join(parent, 'author'), join(parent, 'colleague')];
  try {
    const generated = (await generate(author, project)).replace(author, colleague);
    renameSync(author, colleague);
    const runTest = async (): Promise<string> => {
      const { args, cwd } = testCommand(generated, readFileSync(generated, 'utf8'), null)!;
      const { code, stdout, stderr } = await run(process.execPath, args.slice(1), { cwd });
      return `${stdout}${stderr}\nexit code ${code}`;
    };
    assert.match(await runTest(), / This test needs the package trace-concurrency.*exit code 1$/s);
    symlinkSync(root, join(colleague, 'node_modules/trace-concurrency'), 'junction');
    assert.match(await runTest(), /replay failed:.*The same failure, in the same order.*exit code 1$/s);
    writeFileSync(join(colleague, 'test', project.name), `${project.header}\n${body.replace('void', 'await')}`);
    assert.match(await runTest(), /exit code 0$/);
    // The replay doesn't notice this race, because it is on another line.
    writeFileSync(join(colleague, 'test', project.name), `${project.header}\nvoid 0;\nvoid 0;\n${body}`);
    assert.match(await runTest(), /explore failed:.*It fails when.*exit code 1$/s);
  } finally {
    rmSync(parent, { recursive: true, force: true });
  }
}

/** Returns the path of the regression test. */
async function generate(cwd: string, project: FlakyProject): Promise<string> {
  const [file, source] = [join(cwd, 'test', project.name), `${project.header}\n${body}`];
  write(file, source);
  write(join(cwd, 'package.json'), JSON.stringify(project.manifest));
  write(join(cwd, 'node_modules/store/index.js'), store);
  const packages = project.packages && join(project.packages, 'node_modules');
  for (const name of packages ? readdirSync(packages) : []) symlinkSync(join(packages!, name), join(cwd, 'node_modules', name), 'junction');
  const args = testCommand(file, source, null)!.args.slice(1);
  const explored = await run(process.execPath, [commandLine, 'explore', '--json', '--no-timeline', '--', process.execPath, ...args], {
    cwd,
  });
  assert.match(explored.stdout + explored.stderr, /"kind": ?"failure"/);
  const { failure } = JSON.parse(explored.stdout);
  const { runner, isModulePackage } = describeProject(file, source);
  const found = { schedule: readFailure(failure.file), seed: failure.seed, runs: 6, isInPlace: false };
  const files = regressionTest({
    file,
    source,
    name: "it's late",
    runner: runner!,
    isModulePackage,
    args,
    cwd,
    home: homedir(),
    ordinal: 1,
    ...found,
  });
  for (const { path, text } of files) {
    for (const folder of [dirname(cwd), root]) assert.ok(!text.includes(folder), `${path} contains ${folder}`);
    write(path, text);
  }
  return files[0].path;
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
