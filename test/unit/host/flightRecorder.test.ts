// When the trace of a long stall is saved.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FlightRecorder } from '../../../src/host/flight/flightRecorder.ts';
import { samplesFileSuffix } from '../../../src/model/contract/stackSamples.ts';
import { writeRunFolder } from './recordedFolder.ts';

it.each([
  ['still lasts is saved after a second', false, [1, 1]],
  ['ends meanwhile is saved a second later, because its thread records it late', true, [0, 1]],
])('a stall of over three seconds that %s', (_name, ends, expected) => {
  const folder = writeRunFolder([]);
  const samples = join(folder, process.pid + samplesFileSuffix);
  writeFileSync(samples, '0\t100\t/app.js\t4\t1\tblock\t\t0\t\n');
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const pace = { after: vi.fn() };
  const onSaved = vi.fn();
  const recorder = new FlightRecorder(folder, { saveOn: { stall: 300e6 } } as never, { onSaved }, pace as never);
  onTestFinished(() => {
    now.mockRestore();
    recorder.stop({ code: 0, signal: null, atNs: 0 });
  });
  if (ends) rmSync(samples);
  const savedAt = (timeMs: number): number => {
    now.mockReturnValue(timeMs);
    pace.after.mock.lastCall![1]();
    return onSaved.mock.calls.length;
  };
  expect([1000, 2000].map(savedAt)).toEqual(expected);
});
