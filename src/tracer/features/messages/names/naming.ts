// The parts that name messages and events, for the features that need them. They are undefined if names are not recorded.

import { dirname } from 'node:path';
import { attempt } from '../../../../model/attempt.ts';
import { factProbes } from '../../../../model/source/factProbes.ts';
import { guarded } from '../../../base/guard.ts';
import { Module } from '../../../base/nodeModules.ts';
import { shared, type Tracer } from '../../../sources/feature.ts';
import { topicOf } from '../../../sources/topics.ts';
import { findEarlierScripts } from '../../attach/installAttached.ts';
import type { LockProbe } from '../../synchronization/lockProbe.ts';
import { MessageNames } from './messageNames.ts';
import { spelledName } from './nameTexts.ts';
import { ProgramSource } from './programSource.ts';
import { Senders } from './senders.ts';

/** Starts with the files that were loaded before the tracer. */
export const programSourceOf: (tracer: Tracer) => ProgramSource = shared((tracer) => {
  const { contract, isAttached } = tracer;
  const source = new ProgramSource(dirname(contract.preload), (read) => readUnobserved(read, tracer));
  for (const path of Object.keys(Reflect.get(Module, '_cache') as object)) source.addModule(path);
  if (isAttached) for (const name of attempt(findEarlierScripts) ?? []) source.addModule(name);
  topicOf('moduleLoaded').listen('messages', (name) => source.addModule(name));
  topicOf('moduleRead').listen('messages', (path, text) => source.addModule(path, text));
  return source;
});

/** Reading the source is neither recorded nor a part of a stall. */
export function readUnobserved(read: () => void, { recorder, contract, stallDetector }: Tracer): void {
  // Each reading of the clock advances that of a simulation.
  if (contract.scheduler !== undefined) return recorder.withoutRecording(read);
  const { clock } = recorder;
  const startNs = clock.keepingReading(() => clock.read());
  recorder.withoutRecording(read);
  stallDetector.exclude(clock.keepingReading(() => clock.read()) - startNs);
}

export const namesOf: (tracer: Tracer) => MessageNames | undefined = shared((tracer) => {
  const { recorder, contract, stacks } = tracer;
  if (!contract.recordsNames) return undefined;
  const names = new MessageNames(recorder, programSourceOf(tracer), contract);
  if (stacks.places) names.senders = new Senders(tracer, stacks.places);
  return names;
});

/** Extends the probe `l` by `senderCalled` and `senderResumed`. */
export function withLateSenders(other: LockProbe, tracer: Tracer): LockProbe {
  const note = (site: number, isCall: boolean, operands: readonly number[]): void => {
    const late = namesOf(tracer)?.senders?.late;
    if (isCall) late?.called(site, operands[1]!);
    else late?.resumed(operands[1]!, operands[2]!, operands[3]!);
  };
  return (site, code, operands) => {
    const isCall = factProbes[code] === 'senderCalled';
    if (!isCall && factProbes[code] !== 'senderResumed') return other(site, code, operands);
    if (tracer.recorder.hasFullDetail) guarded('messages', note, site, isCall, operands as unknown as readonly number[]);
    return operands;
  };
}

/** Node.js spells these itself, when it listens to a stream or a signal for the program. */
const eventsOfNode = ['abort', 'close', 'data', 'drain', 'end', 'error', 'finish', 'readable', 'unpipe'];

/** Empty for a name that must not be recorded. */
export function nameEvent(tracer: Tracer, event: string): string {
  if (!tracer.contract.recordsNames) return '';
  return eventsOfNode.includes(event) ? event : spelledName(event, programSourceOf(tracer));
}
