// Runs a program alone or under a tool, and measures the whole command. Needs GNU time.

import { type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { selected } from '../pairs.ts';
import { referenceBuild, root } from '../reference.ts';
import type { Program } from './programs.ts';
import { ensureTools } from './workspace.ts';

export const reference: string = process.env.BENCH_BASE ?? '8a0aa10a';
const measuresCheck = selected(['check'], ['check']).length > 0;

/** Neighbors run at about the same time. */
export const variants = [
  'empty',
  'reference empty',
  '--deep empty',
  'reference --deep empty',
  '--deep',
  'reference --deep',
  'warm',
  'reference warm',
  'alone',
  'OpenTelemetry',
  '--cpu-prof',
  '--profile',
] as const;
export type Variant = (typeof variants)[number];

/** The options of `run` in the name of a variant. */
export function optionsOf(variant: Variant): readonly string[] {
  return ['--deep', '--profile'].filter((option) => variant.includes(option));
}

export interface Usage {
  /** Of all processes. */
  readonly cpuSeconds: number;
  /** Of the largest process. */
  readonly peakKiB: number;
  /** The CPU time of the launcher after the end of the program. */
  readonly reportSeconds?: number;
  /** The wall time from the end of the program to the end of the launcher. */
  readonly waitSeconds?: number;
  /** The CPU time of `check` on the trace, with the build that has recorded it. */
  readonly checkSeconds?: number;
  readonly launcherKiB?: number;
  readonly work: string;
}

type Launch = readonly [nodeArguments: readonly string[], environment: NodeJS.ProcessEnv];

function cliOf(variant: Variant): string {
  return join(variant.startsWith('reference') ? referenceBuild(reference) : root, 'dist/cli.cjs');
}

function launchOf(program: Program, variant: Variant, workspace: string, output: string): Launch {
  if (variant === 'alone') return [[], {}];
  if (variant === '--cpu-prof') return [['--cpu-prof', `--cpu-prof-dir=${output}`], {}];
  if (variant === 'OpenTelemetry') {
    // With `--require`, the thread of its loader hook would load it too.
    if (program.hasOwnOpenTelemetry) return [['--import', join(import.meta.dirname, '../peers/allOfOpenTelemetry.cjs')], {}];
    const environment = { PEERS: ensureTools('peers'), OTEL_METRICS_EXPORTER: 'none', OTEL_LOGS_EXPORTER: 'none' };
    return [['--require', join(import.meta.dirname, '../peers/openTelemetry.cjs')], environment];
  }
  const usage = join(import.meta.dirname, '../workloads/projects/launcherUsage.cjs');
  return [
    ['--require', usage, cliOf(variant), 'run', ...optionsOf(variant), '--out', join(output, 'run.ctrace'), '--', process.execPath],
    { XDG_CACHE_HOME: variant.endsWith('empty') ? output : join(workspace, '..', variant) },
  ];
}

/** Installs and builds what the variants need. During a run, that would block the client of the server for minutes. */
export function provideFor(program: Program, chosen: readonly Variant[]): void {
  if (chosen.includes('OpenTelemetry') && !program.hasOwnOpenTelemetry) ensureTools('peers');
  if (chosen.some((variant) => variant.startsWith('reference'))) referenceBuild(reference);
}

async function measureCheck(variant: Variant, output: string, options: SpawnOptions): Promise<number> {
  const times = join(output, 'check-times');
  const command = [process.execPath, cliOf(variant), 'check', join(output, 'run.ctrace')];
  const child = spawn('time', ['--quiet', '--format=%U %S', `--output=${times}`, ...command], {
    ...options,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [[code], report] = await Promise.all([once(child, 'close'), text(child.stdout)]);
  // The code 1 stands for findings.
  if (code > 1 || report === '') throw new Error(`The check of the variant "${variant}" ended with code ${code}.`);
  const [user, system] = readFileSync(times, 'utf8').split(' ').map(Number);
  return user + system;
}

/** @throws Error if the program fails */
export async function measure(program: Program, variant: Variant, workspace: string): Promise<Usage> {
  const output = mkdtempSync(join(workspace, '../output-'));
  const [times, launcher] = [join(output, 'times'), join(output, 'launcher.json')];
  const [nodeArguments, environment] = launchOf(program, variant, workspace, output);
  const options = { cwd: workspace, env: { ...process.env, ...program.environment, ...environment, OUTPUT: output } };
  const child = spawn('time', ['--format=%U %S %M', `--output=${times}`, process.execPath, ...nodeArguments, ...program.args(output)], {
    ...options,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = Promise.all([once(child, 'close'), text(child.stderr)]).then(([[code], errors]) => {
    if (code !== 0) throw new Error(`The variant "${variant}" ended with code ${code}: ${errors}`);
    if (variant === '--deep') process.stderr.write(errors);
    if (/Tracing of .* failed|not instrumented|cannot print the summary/.test(errors))
      throw new Error(`The variant "${variant}" has not done all its work: ${errors}`);
  });
  const [work] = await Promise.all([program.work(child.stdout, output), ended]);
  const [user, system, peakKiB] = readFileSync(times, 'utf8').split(' ').map(Number);
  const ofLauncher = existsSync(launcher) ? JSON.parse(readFileSync(launcher, 'utf8')) : {};
  const checkSeconds = measuresCheck && variant.endsWith('warm') ? await measureCheck(variant, output, options) : undefined;
  rmSync(output, { recursive: true });
  return { cpuSeconds: user + system, peakKiB, work, checkSeconds, ...ofLauncher };
}
