// The source of the accesses of files, which it observes in Node's internal `fs` binding that all APIs for files use.

import { constants } from 'node:fs';
import { attempt } from '../../model/attempt.ts';
import type { FileMode } from '../../model/kinds/thingKinds.ts';
import { absolutePath } from '../base/absolutePath.ts';
import { bindingWithoutWarning } from '../base/bindingWithoutWarning.ts';
import { fileOfJob, followFileJobs } from '../base/fileJobs.ts';
import { guarded } from '../base/guard.ts';
import { accessSync, existsSync } from '../base/originalFs.ts';
import { observe } from '../base/patch.ts';
import type { RecordedResources } from '../tasks/asyncResources.ts';
import type { Feature, Tracer } from './feature.ts';
import { OpenFiles } from './openFiles.ts';
import { topicOf } from './topics.ts';

interface FileBinding {
  readonly FileHandle: { readonly prototype: object };
  /** Only in newer versions of Node, which read or write a file with a single request. */
  readonly ReadFileJob?: { readonly prototype: object };
  readonly WriteFileJob?: { readonly prototype: object };
}

/** It returns what to call with the result, unless the call throws. */
type OnCall = (self: object, args: readonly unknown[]) => ((result: unknown) => void) | undefined;

export const fileSource: Feature = { name: 'the file system', level: 'watch', start: observeFiles };

/** @returns what to call if the access succeeds */
function accessing(path: unknown, mode: FileMode): (() => void) | undefined {
  const file = typeof path === 'string' && absolutePath(path);
  return file && topicOf('fileAccessing').publish(file, mode) ? () => topicOf('fileAccessed').publish(file, mode) : undefined;
}

function observeFiles({ recorder, resources }: Tracer): void {
  const binding = bindingWithoutWarning('fs') as FileBinding;
  const around = (owner: object | undefined, name: string, listener: OnCall): void => {
    // These functions run no code of the program, so their calls don't nest.
    let onResult: ReturnType<OnCall>;
    observe('the file system', owner, name, {
      raisesLimit: true,
      before(self, args) {
        onResult = undefined;
        if (!recorder.isSuppressed) onResult = listener(self, args);
      },
      after(_self, _args, result) {
        const pending = onResult;
        onResult = undefined;
        pending?.(result);
      },
    });
  };
  const files = new OpenFiles(recorder);
  const opens: OnCall = (_self, args) => (result) => files.opened(args[3], result, accessing(args[0], modeOf(Number(args[1]))));
  around(binding, 'open', opens);
  around(binding, 'openFileHandle', opens);
  around(binding, 'close', (_self, args) => files.closing(args[0]));
  around(binding.FileHandle.prototype, 'close', (handle) => files.closing(Reflect.get(handle, 'fd')));
  around(binding, 'readFileUtf8', (_self, args) => accessing(args[0], 'read'));
  around(binding, 'writeFileUtf8', (_self, args) => accessing(args[0], writeModeOf(args[2])));
  around(binding, 'copyFile', (_self, args) => (args[3] === undefined ? accessing(args[1], 'rename') : undefined));
  around(binding, 'rename', (_self, args) => {
    accessing(args[0], 'remove');
    if (args[2] !== undefined && !fileExists(args[0])) return undefined;
    const onDone = accessing(args[1], 'rename');
    return args[2] === undefined || !onDone ? onDone : () => onCompletion(resources, () => fileExists(args[0]) || onDone());
  });
  // These calls have no data, so their ends get no marks.
  for (const name of ['unlink', 'rmdir', 'rmSync']) around(binding, name, (_self, args) => void accessing(args[0], 'remove'));
  around(binding, 'readdir', (_self, args) => void accessing(args[0], 'list'));
  followFileJobs('the file system', binding);
  const runsJob = (purpose: number, path: unknown, mode: FileMode): ReturnType<OnCall> => {
    const onDone = accessing(path, mode);
    return onDone && (() => onCompletion(resources, () => isAccessible(purpose, path) && onDone()));
  };
  around(binding.ReadFileJob?.prototype, 'run', (job) => runsJob(constants.R_OK, fileOfJob(job).path, 'read'));
  around(binding.WriteFileJob?.prototype, 'run', (job) => {
    const { path, flags } = fileOfJob(job);
    return runsJob(constants.W_OK, path, writeModeOf(flags));
  });
}

function writeModeOf(flags: unknown): FileMode {
  return typeof flags === 'number' && modeOf(flags) !== 'read' ? modeOf(flags) : 'update';
}

/** Calls `act` when the request that was just created completes, even if it fails. The request is the newest async resource. */
function onCompletion(resources: RecordedResources, act: () => unknown): void {
  if (!resources.isEnabled) return;
  const id = resources.lastAsyncId;
  resources.watch(id, () => {
    resources.unwatch(id);
    guarded('the file system', () => void act());
  });
}

function fileExists(path: unknown): boolean {
  return typeof path === 'string' && existsSync(path);
}

function isAccessible(purpose: number, path: unknown): boolean {
  if (typeof path !== 'string') return false;
  return attempt(() => accessSync(path, purpose) === undefined) === true;
}

const { O_APPEND, O_EXCL, O_TRUNC } = constants;
const accessModes = 3;

/** `flags`: as for `open`. A file that must not exist has no other writer. */
function modeOf(flags: number): FileMode {
  if ((flags & accessModes) === 0) return 'read';
  if (flags & O_APPEND) return 'append';
  return flags & O_TRUNC && !(flags & O_EXCL) ? 'replace' : 'update';
}
