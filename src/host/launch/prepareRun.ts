// Writes the manifest of a new run, and creates its launch contract.

import { realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import type { ChosenFields } from '../../model/contract/chosenFields.ts';
import {
  defaultLimits,
  type LaunchContract,
  launchVariable,
  linkSecretVariable,
  maskingEdition,
  type RecordingLimits,
  type RunManifest,
  type WriteMode,
} from '../../model/contract/launch.ts';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { formatVersion } from '../../model/stored/container.ts';
import { outlineCommand } from '../../model/texts/commandOutline.ts';
import { learnSecrets, maskCommand } from '../../model/texts/secrets.ts';
import { openCacheFolder } from '../files/cacheFolder.ts';
import { linkSecretIn } from '../files/linkSecret.ts';
import { pauseRecording } from '../runFolder/pauseAndResume.ts';
import { writeManifest } from '../runFolder/runFolder.ts';
import { withVariables } from '../system/environment.ts';
import { describeMachine } from '../system/machine.ts';
import { makeSecret } from '../system/secret.ts';
import { rememberRun } from '../traces/runHistory.ts';

export interface RecordingOptions
  extends Pick<RunManifest, 'command' | 'cwd' | 'adopted'>,
    ChosenFields,
    Pick<
      LaunchContract,
      | 'isDebugged'
      | 'isDeep'
      | 'isSurvey'
      | 'takesHeapSnapshot'
      | 'replacesTool'
      | 'thresholds'
      | 'includedPaths'
      | 'tracksAccesses'
      | 'hasInjector'
    > {
  readonly environment: NodeJS.ProcessEnv;
  readonly level: LaunchContract['level'];
  /** Default: `mapped`, or `buffered` where that is not supported. */
  readonly writeMode?: WriteMode | undefined;
  /** Default: no limits. */
  readonly limits?: RecordingLimits | undefined;
  /** Recording is paused until {@link resumeRecording}. */
  readonly startPaused?: boolean | undefined;
  /** Whether to record console, stdout and stderr lines. Default: true. */
  readonly recordsOutput?: boolean | undefined;
  /** For a caller that quotes the output: `maskReported` then knows the secrets of all environments. Packing takes longer. */
  readonly reportsSecrets?: boolean | undefined;
  /** Whether to record the names of messages, and annotations. Default: true, but never without the output. */
  readonly recordsNames?: boolean | undefined;
  /** Whether to record the values in the commands of other programs than Node.js. Default: false. */
  readonly recordsArguments?: boolean | undefined;
  /** Whether to record V8's CPU samples. Default: false. */
  readonly takesCpuSamples?: boolean | undefined;
  /** See `LaunchContract.variablesIn`. Here, a glob can be relative to `cwd`. */
  readonly variablesIn?: readonly string[] | undefined;
  /** `command` if the program may be another one than Node.js. Default: `program`. */
  readonly kind?: 'program' | 'command';
  /** Set if `cwd` is a copy of a folder. The trace then refers to the original. */
  readonly original?: Pick<RunManifest, 'command' | 'cwd'>;
  /** Default: {@link describeMachine}. */
  readonly machine?: RunManifest['machine'];
  /** Absolute path of the built preload. */
  readonly preload: string;
}

/**
 * @param nodeOptions - the program's own NODE_OPTIONS
 * @throws the Node.js system error if the folder of the run can't be written
 */
export function prepareRun(
  folder: string,
  options: RecordingOptions,
  nodeOptions?: string,
): { manifest: RunManifest; contract: LaunchContract } {
  // The hooks that tell which instance runs, and where a value has come from, are those of full detail.
  const level = options.instances?.length || options.variablesIn ? 'full' : options.level;
  learnSecrets(options.environment);
  const manifest = describeRun({ ...options, ...options.original, level });
  const cache = openCacheFolder(options.environment);
  // Only the user can read the history, so it keeps the values that Run Again needs. That is offered as soon as the manifest exists.
  rememberRun(cache ?? folder, { ...manifest, command: maskCommand((options.original ?? options).command) });
  writeManifest(folder, manifest);
  if (options.startPaused === true) pauseRecording(folder);
  const recordsNames = options.recordsOutput !== false && options.recordsNames !== false;
  const contract: LaunchContract = {
    runId: manifest.runId,
    folder,
    preload: options.preload,
    // Without a private cache folder, the cache lasts as long as the folder of the run.
    cache: cache ?? folder,
    origin: manifest.origin,
    level,
    nodeOptions: nodeOptions ?? null,
    recordsOutput: options.recordsOutput ?? true,
    ...(options.reportsSecrets && { reportsSecrets: true }),
    recordsNames,
    ...(recordsNames ? chosenFieldsOf(options) : {}),
    ...(options.recordsArguments === true ? { recordsArguments: true } : {}),
    ...(options.takesCpuSamples === true ? { takesCpuSamples: true } : {}),
    ...(options.variablesIn && { variablesIn: absoluteGlobs(options.variablesIn, (options.original ?? options).cwd) }),
    ...(options.includedPaths && { includedPaths: options.includedPaths }),
    linkSecret: options.environment[linkSecretVariable] || linkSecretIn(cache),
    ...(recordsNames && level !== 'watch' && { valueSecret: makeSecret() }),
    writeMode: options.writeMode ?? 'mapped',
    limits: options.limits ?? defaultLimits,
    ...(options.original === undefined ? {} : { copy: { folder: options.cwd, original: options.original.cwd } }),
    ...(options.thresholds === undefined ? {} : { thresholds: options.thresholds }),
    ...(options.isDeep && options.variablesIn && !options.isDebugged && { isDeep: true }),
    ...(options.hasInjector && { hasInjector: true }),
    ...(options.tracksAccesses && { tracksAccesses: true }),
    ...(options.isSurvey && { isSurvey: true }),
    ...(options.isDebugged === true ? { isDebugged: true } : {}),
    ...(options.takesHeapSnapshot === true && options.limits?.saveOn === undefined && options.isDebugged !== true
      ? { takesHeapSnapshot: true }
      : {}),
    ...(options.replacesTool === true ? { replacesTool: true } : {}),
  };
  return { manifest, contract };
}

/**
 * A glob also matches the files below it, and one without a slash matches in every folder. If a file or folder has that very name, its real
 * path is listed too, because a name such as `[id]` means something else as a glob.
 */
function absoluteGlobs(globs: readonly string[], cwd: string): readonly string[] {
  return globs.flatMap((glob) => {
    const pattern = realGlob(resolve(cwd, /[/\\]|^\.+$/.test(glob) ? glob : `**/${glob}`));
    return [pattern, resolve(pattern, '**'), attempt(() => realpathSync(resolve(cwd, glob))) ?? []].flat();
  });
}

/** Replaces the part of an absolute glob that exists by its real path, because Node.js names each module by that. */
function realGlob(glob: string): string {
  const real = attempt(() => realpathSync(glob))?.replaceAll(/[*?[\](){}]/g, '[$&]');
  return real ?? (dirname(glob) === glob ? glob : join(realGlob(dirname(glob)), basename(glob)));
}

function chosenFieldsOf({ nameField, valueFields, stateFields, instances }: ChosenFields): ChosenFields {
  return {
    ...(nameField && { nameField }),
    ...(valueFields?.length && { valueFields }),
    ...(stateFields?.length && { stateFields }),
    ...(instances?.length && { instances }),
  };
}

function describeRun({ command, cwd, level, adopted, machine, kind, recordsArguments }: RecordingOptions): RunManifest {
  return {
    version: formatVersion,
    runId: makeRunId(),
    startedAt: new Date().toISOString(),
    origin: String(process.hrtime.bigint()),
    command: kind === 'command' && recordsArguments !== true ? outlineCommand(maskCommand(command)) : maskCommand(command),
    cwd,
    level,
    machine: machine ?? describeMachine(),
    masking: maskingEdition,
    ...(adopted === undefined ? {} : { adopted }),
  };
}

/** A unique id. Does not use `node:crypto`, because loading it takes a tenth of the launcher's startup time. */
export function makeRunId(): string {
  const random = Array.from({ length: 2 }, () => Math.floor(Math.random() * 2 ** 52).toString(36));
  return [Date.now().toString(36), process.pid.toString(36), ...random].join('-');
}

/** The environment variables that load the tracer into a program. The preload removes them again. */
export function programEnvironment(environment: NodeJS.ProcessEnv, contract: LaunchContract): NodeJS.ProcessEnv {
  return withVariables(environment, {
    NODE_OPTIONS: withPreload(contract.nodeOptions ?? undefined, contract.preload),
    [launchVariable]: JSON.stringify(contract),
  });
}
