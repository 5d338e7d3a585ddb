// The cost of the whole command on three large published programs: a server, a build and a test suite. Needs Linux and GNU time.
//
// BENCH_ONLY selects programs and variants: `BENCH_ONLY=build,warm npm run bench -- projects`.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { ratios, rounds, selected } from './pairs.ts';
import { programs } from './projects/programs.ts';
import { measureSampleMs } from './projects/sample.ts';
import { measure, provideFor, reference, type Usage, type Variant, variants } from './projects/variants.ts';
import { type Load, measureWatchedServer } from './projects/watchedServer.ts';
import { createWorkspace } from './projects/workspace.ts';
import { referenceBuild, root } from './reference.ts';

type Name = keyof typeof programs;
type Figure = Exclude<keyof Usage, 'work'>;
type Run = Usage & { readonly variant: Variant };

const caches = ['warm', 'empty'] as const;
const loads = {
  watch: { levels: ['watch'], warmUpRequests: 8000, measuredRequests: 3000 },
  // After a longer time at its limit, a server at level `auto` would have changed to `watch` for good.
  paced: { levels: ['auto', 'watch'], warmUpRequests: 1500, measuredRequests: 250, perSecond: 50 },
  control: { levels: ['alone'], warmUpRequests: 8000, measuredRequests: 3000 },
} as const satisfies Record<string, Load>;

/** Runs the variants in their order, always two at a time. */
async function measureAll(name: Name, order: readonly Variant[], workspace: string): Promise<readonly Run[]> {
  const runs: Run[] = [];
  const queue = order.entries();
  const work = async (): Promise<void> => {
    for (const [at, variant] of queue) runs[at] = { variant, ...(await measure(programs[name], variant, workspace)) };
  };
  // After a failure, the other run must end before its folder is deleted.
  for (const result of await Promise.allSettled([work(), work()])) if (result.status === 'rejected') throw result.reason;
  return runs;
}

function resultsOf(name: Name, runs: readonly Run[]): readonly BenchmarkResult[] {
  const values = (variant: Variant, figure: Figure): readonly number[] =>
    runs.filter((run) => run.variant === variant).map((run) => run[figure]!);
  const compare = (label: string, figure: Figure, variant: Variant, other: Variant, target?: number): readonly BenchmarkResult[] => {
    const [own, others] = [values(variant, figure), values(other, figure)];
    if (own.length === 0 || others.length === 0) return [];
    const median = percentile(own, 0.5);
    const note = figure.endsWith('KiB') ? `${(median / 1024).toFixed(0)} MiB` : `${median.toFixed(2)} s`;
    const options = { note, ...(target !== undefined && { target }) };
    return [createResult(`projects/${name}: ${label}, ${variant} ÷ ${other}`, '×', ratios(own, others), options)];
  };
  const [profiled, warm] = (['--profile', 'warm'] as const).map((each) =>
    ratios(values(each, 'cpuSeconds'), values('alone', 'cpuSeconds')),
  );
  const added = profiled.slice(0, warm.length).map((ratio, round) => ratio - warm[round]);
  const profileCost =
    added.length === 0 ? [] : [createResult(`projects/${name}: CPU that --profile adds to the ratio`, '×', added, { target: 0.15 })];
  const tools = variants.filter((variant) => variant !== 'alone');
  return [
    createResult(`projects/${name}: CPU alone`, 's', values('alone', 'cpuSeconds'), { note: runs[0].work }),
    ...tools.flatMap((variant) => compare('CPU', 'cpuSeconds', variant, 'alone')),
    ...caches.flatMap((cache) => compare('CPU', 'cpuSeconds', cache, `reference ${cache}`, 0.95)),
    ...profileCost,
    ...compare('CPU of the report', 'reportSeconds', 'warm', 'reference warm', name === 'build' ? 0.35 : undefined),
    ...tools.flatMap((variant) => compare('peak memory', 'peakKiB', variant, 'alone')),
    ...compare('peak memory', 'peakKiB', 'warm', 'reference warm', 1),
    ...compare('peak memory', 'peakKiB', 'empty', 'reference empty', 1),
    ...compare("launcher's memory", 'launcherKiB', 'warm', 'reference warm', 1),
  ];
}

async function measureProgram(name: Name, workspace: string): Promise<readonly BenchmarkResult[]> {
  const chosen = variants.filter((variant) => variant === 'alone' || selected(variants, ['--profile', '--deep']).includes(variant));
  provideFor(chosen);
  const fillingCaches = chosen.filter((variant) => variant.endsWith('warm') || variant === '--profile' || variant === '--deep');
  await measureAll(name, fillingCaches, workspace);
  const runs = await measureAll(
    name,
    Array.from({ length: rounds }, (_, round) => (round % 2 === 0 ? chosen : chosen.toReversed())).flat(),
    workspace,
  );
  const other = runs.find(({ work }) => work !== runs[0].work);
  if (other !== undefined) throw new Error(`The work differs. ${runs[0].variant}: ${runs[0].work}; ${other.variant}: ${other.work}`);
  return resultsOf(name, runs);
}

async function measureLoad(name: keyof typeof loads, workspace: string): Promise<readonly BenchmarkResult[]> {
  const load = loads[name];
  const byRound: (readonly number[])[] = [];
  for (let round = 0; round < rounds; round++) byRound.push(await measureWatchedServer(load, workspace));
  return load.levels.map((level, at) => {
    const values = byRound.map((all) => all[at]);
    return createResult(
      `projects/${name}: CPU of the warm server, ${level} ÷ alone`,
      '×',
      values,
      name === 'watch' ? { target: 1.15 } : {},
    );
  });
}

function measureSample(folder: string): readonly BenchmarkResult[] {
  const builds = [root, referenceBuild(reference)];
  const byRound = Array.from({ length: rounds }, () => builds.map((build) => measureSampleMs(build, folder)));
  const [own, old] = builds.map((_, at) => byRound.map((all) => all[at]));
  const note = `${percentile(own, 0.5).toFixed(0)} ms, ${reference}: ${percentile(old, 0.5).toFixed(0)} ms`;
  return [createResult('projects/sample: the tracer on the critical path ÷ reference', '×', ratios(own, old), { target: 0.5, note })];
}

/** Of the medians of the programs. */
function geometricMeans(results: readonly BenchmarkResult[]): readonly BenchmarkResult[] {
  return caches.flatMap((cache) => {
    const label = `CPU, ${cache} ÷ reference ${cache}`;
    const medians = results.filter(({ name }) => name.endsWith(label)).map(({ median }) => median);
    const mean = medians.reduce((product, median) => product * median, 1) ** (1 / medians.length);
    return medians.length < 2 ? [] : [createResult(`projects: geometric mean of ${label}`, '×', [mean], { target: 0.8 })];
  });
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-projects-'));
  try {
    const workspace = createWorkspace(folder);
    const results: BenchmarkResult[] = [];
    for (const name of selected(['server', 'build', 'tests', 'watch', 'paced', 'sample', 'control'] as const, ['control'])) {
      if (name === 'sample') results.push(...measureSample(folder));
      else if (name === 'watch' || name === 'paced' || name === 'control') results.push(...(await measureLoad(name, workspace)));
      else results.push(...(await measureProgram(name, workspace)));
    }
    return [...results, ...geometricMeans(results)];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
