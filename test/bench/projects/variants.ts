// Runs a program alone or under a tool, and measures the whole command. Needs GNU time.

import { type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { attempt } from '../../../src/model/attempt.ts';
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
  'watch',
  'reference watch',
  'register',
  'OpenTelemetry',
  '--variables',
  '--cpu-prof',
  '--profile',
] as const;
export type Variant = (typeof variants)[number];

/** The options of `run` in the name of a variant. */
export function optionsOf(variant: Variant): readonly string[] {
  if (variant.endsWith('watch')) return ['--level', 'watch'];
  return ['--deep', '--profile', '--variables'].filter((option) => variant.includes(option));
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
  const cache = { XDG_CACHE_HOME: variant.endsWith('empty') ? output : join(workspace, '..', variant) };
  if (variant === 'register') {
    const preloads = [join(import.meta.dirname, '../workloads/projects/helperPid.cjs'), join(root, 'dist/register.cjs')];
    const options = `--level watch --traces ${join(output, 'traces')}`;
    return [preloads.flatMap((path) => ['--require', path]), { ...cache, TRACE_CONCURRENCY_OPTIONS: options }];
  }
  const usage = join(import.meta.dirname, '../workloads/projects/launcherUsage.cjs');
  return [
    ['--require', usage, cliOf(variant), 'run', ...optionsOf(variant), '--out', join(output, 'run.ctrace'), '--', process.execPath],
    cache,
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

/** Follows the helper of `register` until it has ended. Nobody waits for it, so `time` does not count it. */
async function measureHelper(output: string): Promise<number> {
  const pid = readFileSync(join(output, 'helper.pid'), 'utf8');
  const ticksPerSecond = 100;
  let seconds = 0;
  for (;;) {
    const fields = attempt(() => readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' '));
    if (fields === undefined) return seconds;
    const [userTicks, systemTicks] = fields.slice(11, 13).map(Number);
    seconds = (userTicks + systemTicks) / ticksPerSecond;
    if (fields[0] === 'Z') return seconds;
    await sleep(2);
  }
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
    if (/Tracing of .* failed|not instrumented|runs without recording|cannot print the summary/.test(errors))
      throw new Error(`The variant "${variant}" has not done all its work: ${errors}`);
  });
  const [work] = await Promise.all([program.work(child.stdout, output), ended]);
  const helperSeconds = variant === 'register' ? await measureHelper(output) : 0;
  const [user, system, peakKiB] = readFileSync(times, 'utf8').split(' ').map(Number);
  const ofLauncher = existsSync(launcher) ? JSON.parse(readFileSync(launcher, 'utf8')) : {};
  const checkSeconds = measuresCheck && variant.endsWith('warm') ? await measureCheck(variant, output, options) : undefined;
  rmSync(output, { recursive: true });
  return { cpuSeconds: user + system + helperSeconds, peakKiB, work, checkSeconds, ...ofLauncher };
}
