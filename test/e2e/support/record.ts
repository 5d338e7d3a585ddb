// Records a program with the launcher in this process. Starting the command line would double the CPU time of a small program.

import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type RunRequest, runTraced } from '../../../src/host/launch/runTraced.ts';
import { parseOptions } from '../../../src/host/options/parseOptions.ts';
import { readRecordingOptions, recordingKinds } from '../../../src/host/options/readRecording.ts';
import { anySpeed } from '../../support/anySpeed.ts';
import { makeFolder, programs, rejectTracerFailures, root, type TracedEnding } from './runs.ts';

interface RecordOptions extends Pick<RunRequest, 'onOutput' | 'out'> {
  /** Absent ones are those of {@link anySpeed}. */
  readonly thresholds?: RunRequest['thresholds'];
  readonly node: string;
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /**
   * Unlike on the command line, this is off by default, because the snapshot of a program that ends while it waits costs up to 2 s.
   * Tests of who holds a wait need it, and so do those that compare how a program ends with and without the tracer.
   */
  readonly takesHeapSnapshot?: boolean;
}

/**
 * For tests of the tracer and of traces. Tests of signals, standard input and the messages of `run` need `runTraced` of runs.ts.
 * @param args - as for `trace-concurrency run`, but only with the options for recording
 */
export async function record(
  args: readonly string[],
  { node, cwd = programs, env = process.env, thresholds, onOutput, out, takesHeapSnapshot = false }: RecordOptions,
): Promise<TracedEnding> {
  const parsed = parseOptions(args, recordingKinds, true);
  const [first, ...rest] = parsed.positionals;
  const trace = out ?? join(makeFolder(), 'run.ctrace');
  const output = { stdout: '', stderr: '' };
  const { ended, failure } = await runTraced({
    ...readRecordingOptions(parsed),
    takesHeapSnapshot,
    // Forwarding signals would start a shell beside each program.
    isShielded: true,
    kind: parsed.hasSeparator ? 'command' : 'program',
    command: [first, ...rest],
    cwd,
    environment: env,
    thresholds: { ...anySpeed, ...thresholds },
    // The launcher would start any other Node.js once more, to ask for its version.
    node: node === process.execPath ? undefined : node,
    out: trace,
    preload: join(root, 'dist/preload.cjs'),
    onOutput: (text, stream) => {
      output[stream] += text;
      onOutput?.(text, stream);
    },
  });
  if (failure !== null) throw new Error(failure);
  rejectTracerFailures(trace);
  return { ...output, ...ended, trace };
}

/** Records a program of one file, in a new folder. */
export async function recordSource(name: string, source: string, args: readonly string[] = [], options: Partial<RecordOptions> = {}) {
  const cwd = realpathSync(makeFolder());
  writeFileSync(join(cwd, name), source);
  return { cwd, ...(await record([...args, name], { node: process.execPath, cwd, ...options })) };
}
