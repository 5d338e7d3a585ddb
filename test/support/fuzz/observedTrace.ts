// Creates random traces of tasks that make observations and wait. Unlike arbitrary records, these replay to the end and reach the rules.

import type { ObservationKind } from '../../../src/model/facts/observations.ts';
import { observationKinds } from '../../../src/model/facts/observations.ts';
import { siteKinds } from '../../../src/model/facts/sites.ts';
import { codeOf } from '../../../src/model/vocabulary.ts';
import { type Random, randomFrom } from './random.ts';
import { type RawRecord, RecordBytes } from './recordFormat.ts';
import { endedManifest, threadRecord, traceBytes } from './traceBytes.ts';

type Step = (repetition: number) => readonly RawRecord[];

/** Observations that only have a meaning together. */
const sequences: readonly (readonly ObservationKind[])[] = [
  ['connectionClosed', 'connectionFailed'],

  ['handleCreated', 'handlesOpen'],
  ['lockRequested', 'lockGranted'],
  ['lockRequested', 'lockGranted', 'lockRequested'],
  ['lockRequested', 'lockGranted', 'lockRequested', 'lockGranted', 'lockReleased', 'lockReleased'],
  ['jobQueued', 'jobStarted'],
];

/** Constant, cyclic, or different in each repetition. */
function randomNumber(random: Random): (repetition: number) => number {
  const [first, period] = [random(3), [1, 2, 50, 2 ** 30][random(4)]];
  return (repetition) => first + (repetition % period);
}

function randomStep(random: Random, siteCount: number): Step {
  const [line, siteKind] = [randomNumber(random), random(siteKinds.length)];
  const siteAt = (repetition: number): number => 1 + ((line(repetition) * siteKinds.length + siteKind) % siteCount);
  const delay = 1000 ** random(3);
  if (random(4) === 0) return (at) => [['promise'], ['suspend', 1, 0, siteAt(at), 1], ['settle', delay, 0], ['resume', 1, 0]];
  const kinds = random(2) === 0 ? sequences[random(sequences.length)] : [observationKinds[random(observationKinds.length)]];
  const fields = kinds.map((kind) => [codeOf(observationKinds, kind), Array.from({ length: 5 }, () => randomNumber(random))] as const);
  return (at) => fields.map(([kind, values]) => ['observation', delay, kind, siteAt(at), values.map((value) => value(at))]);
}

/** One thread, with one long task or many short ones. These either end, or wait forever. */
export function observedTrace(seed: number, maxBytes: number): Uint8Array {
  const random = randomFrom(seed);
  const sites = Array.from({ length: 1 + maxBytes / 30 }, (_, at) => [
    at % siteKinds.length,
    'mutex',
    at + 1,
    1,
    [at % 15, at % 11, at % 6],
  ]);
  const records = new RecordBytes().add(threadRecord()).add(['sourceFile', '/app/app.ts', sites]).add(['enter', 1, 1]);
  const steps = Array.from({ length: 1 + random(4) }, () => randomStep(random, sites.length));
  const ends: readonly (readonly RawRecord[])[] = [
    [],
    [['exit', 1, 0], ['promise'], ['enter', 1, 1]],
    [['promise'], ['suspend', 1, 0, 2, 1], ['promise'], ['enter', 1, 1]],
  ];
  const end = ends[random(ends.length)];
  for (let at = 0; records.length < maxBytes; at++)
    for (const record of [...steps.flatMap((step) => step(at)), ...end]) records.add(record);
  return traceBytes([random(2) === 0 ? records : records.add(['end', 1, 0, 0])], endedManifest);
}
