// The suites of published TypeScript projects pass with all options as they do alone, and change no file.
// PROJECTS selects packages by their names, separated by commas.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { commandLine, makeFolder, rejectTracerFailures, root, run } from '../../e2e/support/runs.ts';
import { assertProbed, env } from '../../support/runners/checkRunner.ts';
import { withoutNetwork } from '../../support/withoutNetwork.ts';
import { attempt, type SoakResult } from '../soak.ts';
import { type Project, projects } from './typescript/projects.ts';

/** The JSON report of Jest and Vitest, or that of Mocha. */
interface Results {
  readonly testResults?: readonly { readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[] }[];
  readonly passes?: readonly { readonly fullTitle: string }[];
}

const timeoutMs = 600_000;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const tools = execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), 'typescript'], { encoding: 'utf8' });
  for (const name of process.env.PROJECTS?.split(',') ?? Object.keys(projects))
    yield attempt(name, () => checkProject(name, projects[name], join(tools, 'node_modules')));
}

/** Keeps the folder of a project that fails. */
async function checkProject(name: string, project: Project, packages: string): Promise<string> {
  const folder = realpathSync(makeFolder());
  const cwd = join(folder, 'project');
  // Copied, because files in node_modules are not instrumented.
  cpSync(join(packages, name), cwd, { recursive: true });
  symlinkSync(packages, join(folder, 'node_modules'), 'junction');
  for (const [file, text] of Object.entries(project.files ?? {})) writeFileSync(join(cwd, file), text);
  const hashes = hashFiles(cwd);
  const alone = await runSuite(project, cwd, join(folder, 'alone'), []);
  assert.ok(alone.length > 0, 'no test has passed');
  const path = join(folder, 'run.ctrace');
  const options = ['--level', 'full', '--variables', '--record-arguments', '--node-state', project.state, '--instances', project.instances];
  const launcher = [process.execPath, commandLine, 'run', '--quiet', '--out', path, ...options, '--'];
  assert.deepEqual(await runSuite(project, cwd, join(folder, 'traced'), launcher), alone);
  assert.deepEqual(hashFiles(cwd), hashes);
  const values = countValues(path, join(cwd, project.source));
  rmSync(folder, { recursive: true });
  return `${alone.length} tests with ${project.runner}, ${values} values`;
}

/** Returns the names of the tests that have passed. `output` is a new folder for all that the runner writes. */
async function runSuite({ args }: Project, cwd: string, output: string, launcher: readonly string[]): Promise<readonly string[]> {
  mkdirSync(output);
  const file = join(output, 'results.json');
  const command = withoutNetwork(...launcher, process.execPath, ...args(file, join(output, 'cache')));
  const { code, stdout, stderr } = await run(...command, { cwd, env: { ...env, TMPDIR: output }, timeout: timeoutMs });
  assert.ok(code === 0 && existsSync(file), `exit code ${code}, see ${output}\n${(stdout + stderr).slice(-4000)}`);
  const { testResults = [], passes = [] } = JSON.parse(readFileSync(file, 'utf8')) as Results;
  const passed = testResults.flatMap(({ assertionResults }) => assertionResults).filter(({ status }) => status === 'passed');
  return [...passed.map(({ fullName }) => fullName), ...passes.map(({ fullTitle }) => fullTitle)].sort();
}

function hashFiles(cwd: string): Readonly<Record<string, string>> {
  const files = readdirSync(cwd, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [path, hash('sha256', readFileSync(path))]));
}

/** Also checks that no file has run without its probes, which would prove nothing. */
function countValues(path: string, source: string): number {
  rejectTracerFailures(path);
  const { trace } = loadTrace(path);
  assert.doesNotMatch(trace.header.gaps.join('\n'), /\.tsx?\b/);
  assertProbed(trace, source);
  return trace.values!.rows.count;
}
