// The source of the events of loading. It connects the loader, which rewrites the program's files, to the recorder.

import { dirname, isAbsolute } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { preparingFileName } from '../../model/contract/preparing.ts';
import type { Site } from '../../model/facts/sites.ts';
import { autoInstances } from '../../model/trace/survey.ts';
import { isInPackage } from '../../model/userCode.ts';
import { guarded } from '../base/guard.ts';
import { join } from '../base/joinPath.ts';
import { installLoading, type Loading } from '../loading/installLoading.ts';
import type { ModuleScope } from '../loading/moduleScope.ts';
import { skipFiles } from '../loading/skipFiles.ts';
import { keyOfFile } from '../loading/sourceFiles.ts';
import { VariableFiles } from '../loading/variableFiles.ts';
import { appendLine } from '../recording/appendLine.ts';
import { recordOwnWork } from '../recording/ownWork.ts';
import type { Recorder } from '../recording/recorder.ts';
import { topicOf } from './topics.ts';

export function startLoading(recorder: Recorder, contract: LaunchContract, scope: ModuleScope, isAttached: boolean): Loading {
  return installLoading({
    bundles: dirname(contract.preload),
    cache: contract.cache,
    isDebugged: contract.isDebugged === true,
    stateFields: contract.stateFields,
    findsStates: contract.recordsNames && !contract.stateFields && !contract.instances && !contract.isSurvey && !contract.isDebugged,
    instances: contract.isSurvey ? [autoInstances] : contract.instances,
    // A debugger would stop in these probes.
    variables: contract.variablesIn && !contract.isDebugged && !isAttached ? new VariableFiles(contract.variablesIn, recorder) : undefined,
    holdsMessages: contract.instances !== undefined && contract.scheduler !== undefined,
    tracksAccesses: contract.tracksAccesses,
    replacesTool: contract.replacesTool === true,
    isAttached,
    includedPaths: contract.includedPaths,
    isDeep: contract.isDeep,
    notePreparing: (line) => attempt(() => appendLine(join(contract.folder, preparingFileName), line)),
    onSource: (source, path) => (contract.isDeep && isInPackage(path)) || topicOf('userSourceLoaded').publish(source, path),
    onModule: (name) => topicOf('moduleLoaded').publish(name),
    onRead: (path, source) => topicOf('moduleRead').publish(path, source),
    onFile: (isInstrumented) => topicOf('fileLoaded').publish(isInstrumented),
    onCoverage: () => recorder.observe('coverageCollected', 0, {}),
    defineSourceFile: (path, sites) => {
      const marked = skipFiles.has(path) ? sites.map((site) => ({ ...site, isSkipped: true })) : sites;
      // A process that was already running may have loaded an earlier version of the file.
      const first = recorder.sourceFile(path, isAttached ? marked : withFileKey(path, marked));
      topicOf('sitesAdded').publish(first, sites);
      return first;
    },
    scope,
    note: (text) => recorder.note(text),
    noteLoss: (text) => recorder.noteLoss(text),
    // The time of a simulated cluster is virtual.
    withoutRecording: (body) => (contract.scheduler === undefined ? asOwnWork(recorder, body) : recorder.withoutRecording(body)),
    suppressRecording: () => recorder.suppressRecording(),
  });
}

/** Unlike an observation, a site is still known after a gap and in an excerpt. */
function withFileKey(path: string, sites: readonly Site[]): readonly Site[] {
  return isAbsolute(path) ? sites.map((site, at) => (at === 0 ? { ...site, fileKey: keyOfFile(path) } : site)) : sites;
}

function asOwnWork<T>(recorder: Recorder, body: () => T): T {
  if (recorder.isSuppressed) return body();
  const startNs = recorder.now();
  try {
    return recorder.withoutRecording(body);
  } finally {
    guarded('loading', recordOwnWork, recorder, 'instrument', startNs);
    topicOf('filePrepared').publish(startNs);
  }
}
