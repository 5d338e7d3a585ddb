// Generates a test that replays a failure and then tries other schedules: it fails until the cause is fixed.

import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { type ScheduleFile, scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import type { RunnerName } from '../../model/testRunners.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { portableSchedule } from './portableSchedule.ts';
import { regressionSource } from './regressionSource.ts';

export interface RegressionRequest {
  /** Absolute path of the test file or program that has failed. */
  readonly file: string;
  readonly source: string;
  /** Of the test or program. */
  readonly name: string;
  readonly runner: RunnerName;
  /** Whether the nearest package.json has `"type": "module"`. */
  readonly isModulePackage: boolean;
  /** The arguments of `node`. */
  readonly args: readonly string[];
  readonly cwd: string;
  readonly isInPlace: boolean;
  /** The option `--reset` with its command, if the test is to have it. */
  readonly reset?: readonly string[];
  readonly schedule: ScheduleFile;
  /** The seed that has found the failure, and the number of schedules to try around it. */
  readonly seed: number;
  readonly runs: number;
  readonly home: string;
  /** Distinguishes several regression tests for one file. Starts at 1. */
  readonly ordinal: number;
}

interface GeneratedFile {
  readonly path: string;
  readonly text: string;
}

/** Both files are next to the original. They contain no absolute paths. */
export function regressionTest(request: RegressionRequest): readonly [test: GeneratedFile, schedule: GeneratedFile] {
  const { file, cwd, runs, schedule } = request;
  const [, stem, infix, extension] = /^(.*?)([._-](?:test|spec))?(\.[^.]+)$/s.exec(basename(file))!;
  // Runners select files by a part of their path, so the name must not contain that of the original.
  const name = `${stem}.regression${request.ordinal === 1 ? '' : request.ordinal}`;
  const schedulePath = join(dirname(file), name + scheduleExtension);
  const args = maskCommand(request.args).map((argument) => (isAbsolute(argument) ? portablePath(cwd, argument) : argument));
  const isModule = extension!.startsWith('.m') || (request.isModulePackage && !extension!.startsWith('.c'));
  const hasImports = isModule || /^import\b(?!\()/m.test(request.source);
  const text = regressionSource({
    runner: request.runner,
    title: `${request.name} (regression)`,
    summary: schedule.summary,
    hasImports,
    hasImportMeta: hasImports && runsAsModule(request, isModule, extension!),
    isTyped: extension!.includes('ts'),
    cwd: portablePath(dirname(file), cwd),
    args,
    replay: ['replay', portablePath(cwd, schedulePath)],
    explore: ['explore', '--runs', String(runs), '--seed', String(Math.max(0, request.seed - Math.floor(runs / 2))), '--no-timeline'],
    options: [...(request.isInPlace ? ['--in-place'] : []), ...(request.reset ?? [])],
  });
  return [
    { path: join(dirname(file), `${name}${infix ?? '.test'}${extension}`), text },
    { path: schedulePath, text: `${JSON.stringify(portableSchedule(schedule, ['node', ...args], request.home))}\n` },
  ];
}

/** Some runners compile `import` to `require`, and then `import.meta` is a syntax error. */
function runsAsModule({ runner, args }: RegressionRequest, isModule: boolean, extension: string): boolean {
  if (runner === 'jest') return isModule && args.includes('--experimental-vm-modules');
  return isModule || runner === 'vitest' || runner === 'node:test' || (runner === 'mocha' && extension === '.js');
}

function portablePath(from: string, to: string): string {
  const path = relative(from, to).replaceAll(sep, '/');
  return path.startsWith('..') ? path : `./${path}`;
}
