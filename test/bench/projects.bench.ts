// The cost of the whole command on three large published programs and a small application. Needs Linux, GNU time and Postgres.
//
// BENCH_ONLY selects programs and variants: `BENCH_ONLY=build,warm npm run bench -- projects`.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres } from '../support/serviceServers.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { ratios, rounds, selected } from './pairs.ts';
import { application, createApplicationWorkspace } from './projects/application.ts';
import { type Program, programs } from './projects/programs.ts';
import { measureSampleMs } from './projects/sample.ts';
import { measure, optionsOf, provideFor, reference, type Usage, type Variant, variants } from './projects/variants.ts';
import { type Load, measureWatchedServer } from './projects/watchedServer.ts';
import { createWorkspace } from './projects/workspace.ts';
import { referenceBuild, root } from './reference.ts';

type Name = keyof typeof programs | keyof typeof applicationRequests;
type Figure = Exclude<keyof Usage, 'work'>;
type Run = Usage & { readonly variant: Variant };

const applicationRequests = { application: 2000, short: 10 };
const caches = ['warm', 'empty'] as const;
const withoutWarmCache: readonly Variant[] = ['alone', 'OpenTelemetry', '--cpu-prof'];
const loads = {
  saturated: { levels: ['watch'], warmUpRequests: 8000, measuredRequests: 3000 },
  // After a longer time at its limit, a server at level `auto` would have changed to `watch` for good.
  paced: { levels: ['auto', 'watch'], warmUpRequests: 1500, measuredRequests: 250, perSecond: 50 },
  control: { levels: ['alone'], warmUpRequests: 8000, measuredRequests: 3000 },
} as const satisfies Record<string, Load>;

/** Runs the variants in their order, two at a time unless BENCH_JOBS says otherwise. */
async function measureAll(program: Program, order: readonly Variant[], workspace: string): Promise<readonly Run[]> {
  const runs: Run[] = [];
  const queue = order.entries();
  const work = async (): Promise<void> => {
    for (const [at, variant] of queue) runs[at] = { variant, ...(await measure(program, variant, workspace)) };
  };
  // After a failure, the other run must end before its folder is deleted.
  for (const result of await Promise.allSettled(Array.from({ length: Number(process.env.BENCH_JOBS ?? 2) }, work)))
    if (result.status === 'rejected') throw result.reason;
  return runs;
}

function resultsOf(name: Name, runs: readonly Run[]): readonly BenchmarkResult[] {
  const values = (variant: Variant, figure: Figure): readonly number[] =>
    runs.filter((run) => run.variant === variant).flatMap((run) => run[figure] ?? []);
  const compare = (label: string, figure: Figure, variant: Variant, other: Variant, target?: number): readonly BenchmarkResult[] => {
    const [own, others] = [values(variant, figure), values(other, figure)];
    if (own.length === 0 || others.length === 0) return [];
    const median = percentile(own, 0.5);
    const note = figure.endsWith('KiB') ? `${(median / 1024).toFixed(0)} MiB` : `${median.toFixed(2)} s`;
    const options = { note, ...(target !== undefined && { target }) };
    return [createResult(`projects/${name}: ${label}, ${variant} ÷ ${other}`, '×', ratios(own, others), options)];
  };
  const differences = (variant: Variant, other: Variant): readonly number[] => {
    const subtracted = values(other, 'cpuSeconds');
    return subtracted.length === 0 ? [] : values(variant, 'cpuSeconds').map((seconds, round) => seconds - subtracted[round]);
  };
  const [profiled, warm] = (['--profile', 'warm'] as const).map((each) =>
    ratios(values(each, 'cpuSeconds'), values('alone', 'cpuSeconds')),
  );
  const added = profiled.slice(0, warm.length).map((ratio, round) => ratio - warm[round]);
  const profileCost =
    added.length === 0 ? [] : [createResult(`projects/${name}: CPU that --profile adds to the ratio`, '×', added, { target: 0.15 })];
  const compareAdded = (
    label: string,
    [variant, without]: readonly [Variant, Variant],
    others: readonly [Variant, Variant],
    target: number,
  ) => {
    const own = differences(variant, without);
    const other = differences(...others);
    return own.length === 0 || other.length === 0
      ? []
      : [createResult(`projects/${name}: ${label} ÷ reference`, '×', ratios(own, other), { target })];
  };
  const tools = variants.filter((variant) => variant !== 'alone');
  return [
    createResult(`projects/${name}: CPU alone`, 's', values('alone', 'cpuSeconds'), { note: runs[0].work }),
    ...tools.flatMap((variant) => compare('CPU', 'cpuSeconds', variant, 'alone')),
    ...caches.flatMap((cache) => compare('CPU', 'cpuSeconds', cache, `reference ${cache}`)),
    ...compareAdded('CPU that tracing adds', ['warm', 'alone'], ['reference warm', 'alone'], 1),
    ...compare('CPU', 'cpuSeconds', 'watch', 'reference watch', name === 'server' ? 0.75 : undefined),
    ...compareAdded('CPU that tracing adds at watch', ['watch', 'alone'], ['reference watch', 'alone'], 0.85),
    ...compareAdded('CPU that an empty cache adds', ['empty', 'warm'], ['reference empty', 'reference warm'], 0.85),
    ...compare('CPU', 'cpuSeconds', 'warm', 'OpenTelemetry', name in applicationRequests ? 1 : undefined),
    ...compare('CPU', 'cpuSeconds', '--deep', 'reference --deep'),
    ...compare('CPU', 'cpuSeconds', '--deep empty', 'reference --deep empty'),
    ...profileCost,
    ...compare('wait after the end', 'waitSeconds', 'warm', 'reference warm', name === 'build' ? 0.5 : undefined),
    ...compare('wait after the end', 'waitSeconds', '--deep', 'reference --deep'),
    ...compare('CPU of check', 'checkSeconds', 'warm', 'reference warm'),
    ...compare('CPU of the report', 'reportSeconds', 'warm', 'reference warm'),
    ...tools.flatMap((variant) => compare('peak memory', 'peakKiB', variant, 'alone')),
    ...compare('peak memory', 'peakKiB', 'warm', 'reference warm', 1),
    ...compare('peak memory', 'peakKiB', 'empty', 'reference empty', 1),
    ...compare("launcher's memory", 'launcherKiB', 'warm', 'reference warm', 1),
  ];
}

async function measureProgram(name: Name, program: Program, workspace: string): Promise<readonly BenchmarkResult[]> {
  const withOptions = variants.filter((variant) => variant.includes('--') && optionsOf(variant).length > 0);
  const chosen = variants.filter((variant) => variant === 'alone' || selected(variants, withOptions).includes(variant));
  provideFor(program, chosen);
  const fillingCaches = chosen.filter((variant) => !withoutWarmCache.includes(variant) && !variant.endsWith('empty'));
  await measureAll(program, fillingCaches, workspace);
  const runs = await measureAll(
    program,
    Array.from({ length: rounds }, (_, round) => (round % 2 === 0 ? chosen : chosen.toReversed())).flat(),
    workspace,
  );
  const other = runs.find(({ work }) => work !== runs[0].work);
  if (other !== undefined) throw new Error(`The work differs. ${runs[0].variant}: ${runs[0].work}; ${other.variant}: ${other.work}`);
  return resultsOf(name, runs);
}

async function measureApplication(name: keyof typeof applicationRequests, folder: string): Promise<readonly BenchmarkResult[]> {
  const workspace = createApplicationWorkspace(folder);
  const postgres = await startPostgres();
  try {
    return await measureProgram(name, application(applicationRequests[name], postgres.port), workspace);
  } finally {
    await postgres.stop();
  }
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
      name === 'saturated' ? { target: 1.15 } : {},
    );
  });
}

function measureSample(folder: string): readonly BenchmarkResult[] {
  const builds = [root, referenceBuild(reference)];
  const byRound = Array.from({ length: rounds }, () => builds.map((build) => measureSampleMs(build, folder)));
  const [own, old] = builds.map((_, at) => byRound.map((all) => all[at]));
  const note = `${percentile(own, 0.5).toFixed(0)} ms, ${reference}: ${percentile(old, 0.5).toFixed(0)} ms`;
  return [createResult('projects/sample: the tracer on the critical path ÷ reference', '×', ratios(own, old), { note })];
}

/** Of the medians of the published programs. */
function geometricMeans(results: readonly BenchmarkResult[]): readonly BenchmarkResult[] {
  return caches.flatMap((cache) => {
    const label = `CPU, ${cache} ÷ reference ${cache}`;
    const names = Object.keys(programs).map((program) => `projects/${program}: ${label}`);
    const medians = results.filter(({ name }) => names.includes(name)).map(({ median }) => median);
    const mean = medians.reduce((product, median) => product * median, 1) ** (1 / medians.length);
    return medians.length < 2 ? [] : [createResult(`projects: geometric mean of ${label}`, '×', [mean])];
  });
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-projects-'));
  try {
    const workspace = createWorkspace(folder);
    const results: BenchmarkResult[] = [];
    for (const name of selected(['server', 'build', 'tests', 'application', 'short', 'saturated', 'paced', 'sample', 'control'] as const, [
      'control',
    ])) {
      if (name === 'sample') results.push(...measureSample(folder));
      else if (name === 'saturated' || name === 'paced' || name === 'control') results.push(...(await measureLoad(name, workspace)));
      else if (name === 'application' || name === 'short') results.push(...(await measureApplication(name, folder)));
      else results.push(...(await measureProgram(name, programs[name], workspace)));
    }
    return [...results, ...geometricMeans(results)];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
