// The wait for each action in the real editor that reads a trace or starts a program, on a small and a large input.
//
// BENCH_ONLY selects actions and sizes. With BENCH_BASE, a window with the reference takes turns, and each result is also given as a ratio.

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toggleBreakpoint } from '../support/vscode/debugging.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';
import type { BenchmarkResult } from './benchmarkResult.ts';
import { resultsInTurns, rounds, selected } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';
import { provideWorkbench } from './timelinePage.ts';

const sizes = { small: { orders: 20, searched: 'tickets.ts' }, large: { orders: 3000, searched: 'philosophers.cjs' } } as const;
type Size = keyof typeof sizes;

interface Window {
  readonly workbench: Workbench;
  readonly folder: string;
  readonly size: Size;
}

/** Prepares an action, and returns the part that is measured. */
type Action = (window: Window) => Promise<() => Promise<unknown>>;

const program = 'warehouse.mjs';
const lineOfTotal = 64;
const withFinding = '.view:has(.finding:has-text("responded with 500"))';
let copies = 0;

function execute({ workbench, folder }: Window, id: string, ...files: readonly string[]): Promise<unknown> {
  return workbench.evaluate(
    async ({ commands, Uri }, command, paths) => void (await commands.executeCommand(command, Uri.file(paths[0]), paths.map(Uri.file))),
    `traceConcurrency.${id}`,
    files.map((file) => join(folder, file)),
  );
}

/** Each opening gets a copy, because the findings of a large trace are cached. */
function openingUntil(selector: string): Action {
  return async ({ workbench, folder }) => {
    const name = `copy${copies++}.ctrace`;
    copyFileSync(join(folder, 'a.ctrace'), join(folder, name));
    return () => workbench.open(name).then(() => workbench.timeline(selector));
  };
}

const waitForStop = ({ workbench }: Window): Promise<void> => workbench.page.locator('.debug-top-stack-frame-line').first().waitFor();

const actions: Readonly<Record<string, Action>> = {
  open: openingUntil('.view:has(.labels .row)'),
  findings: openingUntil(withFinding),
  compare: async (window) => () => execute(window, 'compareTraces', 'a.ctrace', 'b.ctrace'),
  async run({ workbench }) {
    await workbench.open(program);
    return () => workbench.begin('traceConcurrency.runCurrentFile').then(() => workbench.timeline(`${withFinding}:has(.status .outcome)`));
  },
  async debug(window) {
    await window.workbench.open(program);
    await toggleBreakpoint(window.workbench, lineOfTotal);
    return () => window.workbench.begin('traceConcurrency.debugCurrentFile').then(() => waitForStop(window));
  },
  async 'debug without timeline'(window) {
    await window.workbench.open(program);
    await toggleBreakpoint(window.workbench, lineOfTotal);
    const launch = { type: 'node', request: 'launch', name: 'alone', program: join(window.folder, program) };
    return async () => {
      await window.workbench.evaluate(({ debug }, configuration) => debug.startDebugging(undefined, configuration), launch);
      await waitForStop(window);
    };
  },
  'debug recording': async (window) => () => execute(window, 'debugRecording', 'values.ctrace').then(() => waitForStop(window)),
  async search({ workbench, size }) {
    await workbench.open(sizes[size].searched);
    return () => workbench.execute('traceConcurrency.findFailure');
  },
};

async function secondsOf(action: Action, window: Window): Promise<number> {
  const measured = await action(window);
  const startMs = performance.now();
  await measured();
  const seconds = (performance.now() - startMs) / 1000;
  await window.workbench.evaluate(async ({ debug }) => {
    debug.removeBreakpoints(debug.breakpoints);
    await debug.stopDebugging();
  });
  await window.workbench.page.locator('.debug-toolbar').waitFor({ state: 'hidden' });
  await window.workbench.execute('traceConcurrency.closeTimelinePanel', 'workbench.action.closeAllEditors');
  return seconds;
}

async function openWindow(build: string, size: Size, parent: string): Promise<Window> {
  const folder = mkdtempSync(join(parent, 'project-'));
  const { orders, searched } = sizes[size];
  // The editor passes no arguments and no variables.
  for (const name of [program, searched]) {
    const source = readFileSync(join(import.meta.dirname, 'workloads', name), 'utf8');
    writeFileSync(join(folder, name), source.replace('Number(process.argv[2])', String(orders)).replace('Number(process.env.N)', '4'));
  }
  for (const options of [['a.ctrace'], ['b.ctrace'], ['values.ctrace', '--variables']])
    execFileSync(process.execPath, [join(build, 'dist/cli.cjs'), 'run', '--quiet', '--out', ...options, program], { cwd: folder });
  const workbench = await openWorkbench(folder, { extension: join(build, 'build/trace-concurrency.vsix') }, 'default');
  return { workbench, folder, size };
}

async function measureSize(builds: readonly string[], size: Size, folder: string): Promise<readonly BenchmarkResult[]> {
  const windows: Window[] = [];
  const results: BenchmarkResult[] = [];
  try {
    for (const build of builds) windows.push(await openWindow(build, size, folder));
    // The first opening also activates the extension.
    for (const window of windows) await secondsOf(actions.open, window);
    for (const name of selected(Object.keys(actions))) {
      const byBuild = windows.map((): number[] => []);
      for (let round = 0; round < rounds; round++)
        for (const [at, window] of windows.entries()) byBuild[at].push(await secondsOf(actions[name], window));
      results.push(...resultsInTurns(`actions/${size}: ${name}`, byBuild));
    }
    return results;
  } finally {
    for (const { workbench } of windows) await workbench.stop();
  }
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  await provideWorkbench();
  const builds = process.env.BENCH_BASE === undefined ? [root] : [root, referenceBuild()];
  for (const cwd of builds) execFileSync(process.execPath, ['scripts/package.mjs'], { cwd, stdio: 'ignore' });
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-actions-'));
  try {
    const results: BenchmarkResult[] = [];
    for (const size of selected(['small', 'large'] as const)) results.push(...(await measureSize(builds, size, folder)));
    return results;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
