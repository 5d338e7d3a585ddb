// Starts a program with the tracer but without the launcher, so that a test knows the folder of the run.

import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { onTestFinished } from 'vitest';
import { prepareRun, programEnvironment, type RecordingOptions } from '../../../src/host/launch/prepareRun.ts';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { makeTemporaryFolder } from '../../../src/ownFiles/ownFiles.ts';
import { anySpeed } from '../../support/anySpeed.ts';
import { makeFolder, root } from './runs.ts';

export interface DirectRun {
  readonly folder: string;
  readonly child: ChildProcessByStdio<null, Readable, null>;
  /** Resolves when the program has ended. */
  readonly trace: Promise<Trace>;
}

export function startDirectly(
  node: string,
  file: string,
  options: Pick<RecordingOptions, 'level' | 'writeMode' | 'thresholds'>,
): DirectRun {
  const folder = makeTemporaryFolder(makeFolder());
  const preload = join(root, 'dist/preload.cjs');
  const thresholds = { ...anySpeed, ...options.thresholds };
  const recording = { command: [file], cwd: root, environment: process.env, preload, ...options, thresholds };
  const { manifest, contract } = prepareRun(folder, recording);
  const child = spawn(node, [file], { env: programEnvironment(process.env, contract), stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const trace = once(child, 'exit').then(([code, signal]) => {
    writeManifest(folder, { ...manifest, ended: { atNs: Number(process.hrtime.bigint() - BigInt(manifest.origin)), code, signal } });
    return loadTrace(folder).trace;
  });
  return { folder, child, trace };
}
