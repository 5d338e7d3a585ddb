// Writes records of one thread as fast as possible, with synthetic times. Prints the nanoseconds of CPU time and wall time per record.

import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultLimits, manifestFileName, parseSegmentFileName } from '../../../src/model/contract/launch.ts';
import { Clock } from '../../../src/tracer/base/clock.ts';
import { loadAddon } from '../../../src/tracer/recording/loadAddon.ts';
import { Recorder } from '../../../src/tracer/recording/recorder.ts';

const [, , writeMode, folder = '.', preload = ''] = process.argv;
const calls = 2_000_000;
/** An async function that awaits once has six records per call. */
const recordsPerCall = 6;

const mapping = writeMode === 'mapped' ? loadAddon(preload, folder).addon : undefined;
const place = { folder, runId: 'run', pid: process.pid, startNs: 0, threadId: 0 };
writeFileSync(join(folder, manifestFileName), JSON.stringify({ runId: place.runId }));
const recorder = new Recorder(place, new Clock(process.hrtime.bigint()), defaultLimits, mapping);

const isRequestedMode = (recorder.bufferBytes === 0) === (writeMode === 'mapped');
let time = recorder.clock.time;
let task = 1;

function record(count: number): void {
  for (let call = 0; call < count; call++) {
    task++;
    recorder.begin().promise(0);
    recorder.begin().enter(time + 300, 7);
    recorder.begin().suspend(time + 500, task, 8, 0);
    recorder.begin().resume(time + 1400, task);
    recorder.begin().exit(time + 1500, task);
    recorder.begin().settle(time + 1500, task - 1);
    time += 1500;
  }
}

recorder.start('{}');
record(calls / 4);
const startedCpu = process.cpuUsage();
const started = performance.now();
record(calls);
const wallMs = performance.now() - started;
const { user, system } = process.cpuUsage(startedCpu);
recorder.end(0);
rmSync(join(folder, manifestFileName));
for (const name of readdirSync(folder)) if (parseSegmentFileName(name) !== null) rmSync(join(folder, name));
const records = calls * recordsPerCall;
console.log(JSON.stringify({ isRequestedMode, cpuNs: ((user + system) * 1000) / records, wallNs: (wallMs * 1e6) / records }));
