// The helper process of `trace-concurrency/register`: does the work of a launcher next to the program, and ends after it.

import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ProcessIdentity } from '../../model/contract/launch.ts';
import { describeSystemError } from '../errors.ts';
import { adoptRun } from '../launch/adoptRun.ts';
import { writeManifest } from '../runFolder/runFolder.ts';
import { isAlive } from '../runFolder/writers.ts';
import { describeMachine } from '../system/machine.ts';
import { readManifest } from '../traces/readRecordedRun.ts';
import { traceOfRunFolder } from '../traces/traceOnDisk.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { Heartbeats, heartbeatMs, listAbandoned } from './heartbeat.ts';
import { withOtlp } from './otlpUploads.ts';
import type { HelperRequest } from './startHelper.ts';
import { uploadsTo } from './uploads.ts';

const { folder, limits, store, otlp } = JSON.parse(process.argv[2]!) as HelperRequest;
const traces = dirname(folder);

/** This process has no output: a reader of the program's output would otherwise wait for it. */
function onFailure(text: string): void {
  valueOrNull(() => writeFileSync(join(traces, 'last-error.txt'), `${new Date().toISOString()} ${text}\n`, { mode: 0o600 }));
}

const heartbeats = new Heartbeats();

async function adopt(run: string, program: ProcessIdentity): Promise<void> {
  // Keeps other helpers away.
  heartbeats.start(run);
  try {
    const options = {
      needsTrigger: true,
      onFailure,
      onProgress: () => heartbeats.beatIfDue(),
      startUploads: withOtlp(otlp, __dirname, uploadsTo(store, __dirname)),
    };
    const { failure } = await adoptRun({ folder: run, file: traceOfRunFolder(run) }, program, limits, options);
    if (failure !== null) onFailure(failure);
  } catch (error) {
    onFailure(`${run}: ${describeSystemError(error)}`);
  }
  heartbeats.stop(run);
}

function programOf(run: string): ProcessIdentity | null {
  return valueOrNull(() => readManifest(run).adopted) ?? null;
}

/** Finishes the runs whose helper was killed with its program, as happens when a container ends. */
function adoptAbandoned(): void {
  for (const run of listAbandoned(traces)) {
    const program = programOf(run);
    // All heartbeats are old after the machine has slept.
    if (program !== null && !isAlive(program)) void adopt(run, program);
  }
}

function tick(): void {
  heartbeats.beat();
  valueOrNull(adoptAbandoned);
}

// Also keeps this process out of the untraced Node.js processes of the run.
process.title = 'trace-concurrency';
// A service manager sends these to all processes of a service.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
valueOrNull(() => writeManifest(folder, { ...readManifest(folder), machine: describeMachine() }));
const program = programOf(folder);
if (program !== null) void adopt(folder, program);
tick();
setInterval(tick, heartbeatMs).unref();
