// Parses the field `merged` of a manifest. Traces are untrusted input, so every field is validated.

import type { MergedRuns, RunManifest } from '../contract/launch.ts';
import { ageOfMergedRun } from '../olderLayouts/convert.ts';
import type { Fields } from '../olderLayouts/converter.ts';
import { asFields, asList, asNumber, asText, asTime, fail } from './manifestFields.ts';
import { type ClockPoint, type MergedMachine, maxMergedRuns } from './merged.ts';

/** @throws TraceFormatError TRACE_DAMAGED */
export function parseMerged(fields: Fields, asManifest: (stored: Fields) => RunManifest): MergedRuns {
  const listed = asShortList(fields, 'machines');
  const machines = listed.map((value) => asMachine(asFields(value, 'machines'), listed.length));
  let last = -1;
  const runs = asShortList(fields, 'runs').map((value) => {
    const run = asFields(value, 'runs');
    const machine = asIndex(run, 'machine', machines.length);
    if (machine !== last && machine !== last + 1) fail('machine', 'the machines in their order', machine);
    last = machine;
    const stored = asFields(run.manifest, 'manifest');
    return { manifest: { ...asManifest(stored), ...ageOfMergedRun(stored) }, machine, offsetNs: asTime(run, 'offsetNs') };
  });
  if (last !== machines.length - 1) fail('machines', 'a run for each', machines.length);
  return { machines, runs };
}

function asMachine(fields: Fields, count: number): MergedMachine {
  const clock = asList(fields, 'clock').map(asPoint);
  const isOrdered = clock.every(([machineNs, traceNs], at) => at === 0 || (machineNs > clock[at - 1]![0] && traceNs >= clock[at - 1]![1]));
  if (clock.length === 0 || !isOrdered) fail('clock', 'points in order of time', clock);
  return { name: asText(fields, 'name'), anchor: asIndex(fields, 'anchor', count), messages: asNumber(fields, 'messages'), clock };
}

function asPoint(value: unknown): ClockPoint {
  if (!Array.isArray(value)) fail('clock', 'a list of three times', value);
  const time = (at: number): number => Math.round(asTime({ clock: value[at] }, 'clock'));
  return [time(0), time(1), time(2)];
}

function asShortList(fields: Fields, name: string): readonly unknown[] {
  const list = asList(fields, name);
  if (list.length === 0 || list.length > maxMergedRuns) fail(name, `1 to ${maxMergedRuns} entries`, list.length);
  return list;
}

function asIndex(fields: Fields, name: string, count: number): number {
  const index = asNumber(fields, name);
  if (!Number.isInteger(index) || index < 0 || index >= count) fail(name, `a machine from 0 to ${count - 1}`, index);
  return index;
}
