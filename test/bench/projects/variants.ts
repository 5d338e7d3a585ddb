// Runs a program alone or under a tool, and measures the whole command. Needs GNU time.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { referenceBuild, root } from '../reference.ts';
import type { Program } from './programs.ts';
import { ensureTools } from './workspace.ts';

export const reference: string = process.env.BENCH_BASE ?? '8a0aa10a';

/** Neighbors run at about the same time. */
export const variants = [
  'empty',
  'reference empty',
  '--profile',
  '--deep',
  'warm',
  'reference warm',
  'alone',
  'OpenTelemetry',
  '--cpu-prof',
] as const;
export type Variant = (typeof variants)[number];

export interface Usage {
  /** Of all processes. */
  readonly cpuSeconds: number;
  /** Of the largest process. */
  readonly peakKiB: number;
  /** The CPU time of the launcher after the end of the program. */
  readonly reportSeconds?: number;
  readonly launcherKiB?: number;
  readonly work: string;
}

type Launch = readonly [nodeArguments: readonly string[], environment: NodeJS.ProcessEnv];

function launchOf(variant: Variant, workspace: string, output: string): Launch {
  if (variant === 'alone') return [[], {}];
  if (variant === '--cpu-prof') return [['--cpu-prof', `--cpu-prof-dir=${output}`], {}];
  if (variant === 'OpenTelemetry') {
    const environment = { PEERS: ensureTools('peers'), OTEL_METRICS_EXPORTER: 'none', OTEL_LOGS_EXPORTER: 'none' };
    return [['--require', join(import.meta.dirname, '../peers/openTelemetry.cjs')], environment];
  }
  const cli = join(variant.startsWith('reference') ? referenceBuild(reference) : root, 'dist/cli.cjs');
  const usage = join(import.meta.dirname, '../workloads/projects/launcherUsage.cjs');
  return [
    [
      '--require',
      usage,
      cli,
      'run',
      ...(variant.startsWith('--') ? [variant] : []),
      '--out',
      join(output, 'run.ctrace'),
      '--',
      process.execPath,
    ],
    { XDG_CACHE_HOME: variant.endsWith('empty') ? output : join(workspace, '..', variant) },
  ];
}

/** Installs and builds what the variants need. During a run, that would block the client of the server for minutes. */
export function provideFor(chosen: readonly Variant[]): void {
  if (chosen.includes('OpenTelemetry')) ensureTools('peers');
  if (chosen.some((variant) => variant.startsWith('reference'))) referenceBuild(reference);
}

/** @throws Error if the program fails */
export async function measure(program: Program, variant: Variant, workspace: string): Promise<Usage> {
  const output = mkdtempSync(join(workspace, '../output-'));
  const [times, launcher] = [join(output, 'times'), join(output, 'launcher.json')];
  const [nodeArguments, environment] = launchOf(variant, workspace, output);
  const child = spawn('time', ['--format=%U %S %M', `--output=${times}`, process.execPath, ...nodeArguments, ...program.args(output)], {
    cwd: workspace,
    env: { ...process.env, ...environment, OUTPUT: output },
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
  rmSync(output, { recursive: true });
  return { cpuSeconds: user + system, peakKiB, work, ...ofLauncher };
}
