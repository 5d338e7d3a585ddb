// Records the programs of the pictures, each at most once, and exports their traces.

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { follow, stepsOf, tutorialsFolder } from '../../test/support/tutorials.ts';

const folder = resolve('build/pictures');
const guides = join(import.meta.dirname, 'guides');

export function deleteRecordings() {
  rmSync(folder, { recursive: true, force: true });
}

/** Returns the path of the trace. */
export function recordSmallSample() {
  return record('smallSample', 'order.ts', (project) => cpSync('media/sample', project, { recursive: true }));
}

export function recordSample() {
  return record('sample', 'crawler.ts', (project) => cpSync('media/sample', project, { recursive: true }));
}

/** Runs a command among the programs of `guides`. It may fail, as they have bugs. Returns the path of the trace. */
export function recordGuide(name, command, variables = {}) {
  const trace = join(folder, `guide-${name}.ctrace`);
  mkdirSync(folder, { recursive: true });
  const args = [resolve('dist/cli.cjs'), 'run', '--quiet', '--out', trace, ...command];
  if (!existsSync(trace)) spawnSync(process.execPath, args, { cwd: guides, env: { ...process.env, ...variables } });
  return trace;
}

/** Returns the path of the trace that the flight recorder saves after a slow request. */
export function recordFlight() {
  const traces = join(folder, 'flight');
  const options = `--level watch --save-on slow-request=500ms --traces ${JSON.stringify(traces)}`;
  const env = { ...process.env, TRACE_CONCURRENCY_OPTIONS: options, LINGER_MS: '5000' };
  if (!existsSync(traces)) execFileSync(process.execPath, ['--require', resolve('dist/register.cjs'), 'cart.mjs'], { cwd: guides, env });
  const saved = readdirSync(traces).find((name) => name.endsWith('.ctrace'));
  return join(traces, saved);
}

/** Records a server and its client in two runs. Returns the path of the merged trace. */
export async function recordMachines() {
  const [stock, merged] = ['guide-stock', 'machines'].map((name) => join(folder, `${name}.ctrace`));
  if (existsSync(merged)) return merged;
  mkdirSync(folder, { recursive: true });
  const server = spawn(process.execPath, [resolve('dist/cli.cjs'), 'run', '--quiet', '--out', stock, 'stock.mjs'], { cwd: guides });
  const [port] = await once(createInterface(server.stdout), 'line');
  const shop = recordGuide('shop', ['shop.mjs', port]);
  await once(server, 'exit');
  runCommandLine('.', 'merge', shop, stock, '-o', merged);
  return merged;
}

/** Returns the path of the trace. */
export function recordTemplate(name) {
  const { start } = JSON.parse(readFileSync(`src/templates/${name}/template.json`, 'utf8'));
  // The gallery shows the example, which has more in it than the app.
  return record(name, start.replace('app/', 'example/'), (project) => runCommandLine('.', 'new', name, project));
}

/** Returns the path of the exported file. */
export function exportTrace(trace, format) {
  const file = trace.replace(/ctrace$/, format);
  runCommandLine('.', 'export', trace, '--format', format, '--variables', '--out', file);
  return file;
}

export function runCommandLine(cwd, ...args) {
  execFileSync(process.execPath, [resolve('dist/cli.cjs'), ...args], { cwd, encoding: 'utf8', stdio: ['ignore', 'ignore', 'pipe'] });
}

/** Follows a tutorial, and returns the path of the trace `name` that it has written. */
export async function recordTutorial(tutorial, name) {
  const project = join(mkdtempSync(join(tmpdir(), 'pictures-')), tutorial);
  const trace = join(folder, `${tutorial}-${name}`);
  try {
    mkdirSync(project);
    if (!existsSync(trace)) {
      await Array.fromAsync(follow(stepsOfTutorial(tutorial), project));
      cpSync(join(project, name), trace);
    }
    return trace;
  } finally {
    rmSync(dirname(project), { recursive: true });
  }
}

export function stepsOfTutorial(tutorial) {
  return stepsOf(readFileSync(join(tutorialsFolder, `${tutorial}.md`), 'utf8'));
}

function record(name, program, createProject) {
  const trace = join(folder, `${name}.ctrace`);
  if (existsSync(trace)) return trace;
  mkdirSync(folder, { recursive: true });
  const parent = mkdtempSync(join(tmpdir(), 'pictures-'));
  try {
    createProject(join(parent, name));
    runCommandLine(join(parent, name), 'run', '--quiet', '--out', trace, program);
  } finally {
    rmSync(parent, { recursive: true });
  }
  return trace;
}
