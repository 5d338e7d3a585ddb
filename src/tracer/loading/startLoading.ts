// Connects the loader, which rewrites the program's files, to the recorder and to those who need their sites or their source.

import { dirname } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import type { Site } from '../../model/facts/sites.ts';
import { findEarlierScripts } from '../features/attach/installAttached.ts';
import type { StallDetector } from '../tasks/stallDetector.ts';
import { ProgramSource } from '../features/messages/names/programSource.ts';
import { Module } from '../base/nodeModules.ts';
import type { Traits } from '../features/process/readVariables.ts';
import type { Recorder } from '../recording/recorder.ts';
import { installLoading, type Loading } from './installLoading.ts';
import type { UserCodeFacts } from './userCodeFacts.ts';

interface SiteUser {
  /** `first`: the id of the first of these sites. */
  addSites(first: number, sites: readonly Site[]): void;
}

interface FileUsers {
  readonly traits: Traits | undefined;
  readonly userCode: UserCodeFacts;
  readonly source: ProgramSource | undefined;
}

/** Starts with the files that were loaded before the tracer. Reading the source is neither recorded nor a part of a stall. */
export function followProgramSource(recorder: Recorder, contract: LaunchContract, stallDetector: StallDetector): ProgramSource {
  const { clock } = recorder;
  const source = new ProgramSource(dirname(contract.preload), (read) => {
    // Each reading advances the clock of a simulation.
    if (contract.scheduler !== undefined) return recorder.withoutRecording(read);
    const startNs = clock.keepingReading(() => clock.read());
    recorder.withoutRecording(read);
    stallDetector.exclude(clock.keepingReading(() => clock.read()) - startNs);
  });
  for (const path of Object.keys(Reflect.get(Module, '_cache') as object)) source.addModule(path);
  if (contract.attached?.program === process.pid) for (const name of attempt(findEarlierScripts) ?? []) source.addModule(name);
  return source;
}

export function startLoading(
  recorder: Recorder,
  contract: LaunchContract,
  scope: Parameters<typeof installLoading>[0]['scope'],
  siteUsers: readonly (SiteUser | undefined)[],
  { traits, userCode, source: programSource }: FileUsers,
): Loading {
  const isAttached = contract.attached?.program === process.pid;
  return installLoading({
    onSource(source, path) {
      traits?.readVariables(source);
      traits?.noteEntry(path);
    },
    bundles: dirname(contract.preload),
    cache: contract.cache,
    isDebugged: contract.isDebugged === true,
    stateFields: contract.stateFields,
    replacesTool: contract.replacesTool === true,
    replacesOldNode: contract.replacesOldNode === true,
    isAttached,
    includedPaths: contract.includedPaths,
    onModule: (name) => programSource?.addModule(name),
    // The files that an attached process has loaded before are unknown.
    onFile: (isInstrumented) => isAttached || userCode.noteFile(isInstrumented),
    defineSourceFile: (path, sites) => {
      const first = recorder.sourceFile(path, sites);
      siteUsers.forEach((user) => void user?.addSites(first, sites));
      return first;
    },
    scope,
    note: (text) => recorder.note(text),
    withoutRecording: (body) => recorder.withoutRecording(body),
    suppressRecording: () => recorder.suppressRecording(),
  });
}
