// Records reads and writes of files, in Node's internal `fs` binding that all APIs for files use, and the changes that watchers report.

import { accessSync, constants, existsSync } from 'node:fs';
import { sep } from 'node:path';
import { tracesFolderName } from '../../../model/contract/launch.ts';
import type { FileMode } from '../../../model/kinds/thingKinds.ts';
import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { dataProperty } from '../messages/transferList.ts';
import { bindingWithoutWarning } from '../../base/bindingWithoutWarning.ts';
import { type Observer, observeCalls } from '../../base/observedCalls.ts';
import { guarded, patchMethod, type RegisterPatch } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { absolutePath, withoutNamespace } from './absolutePath.ts';
import { FileAccessMarks, modeOf } from './fileAccessMarks.ts';

// Captured at startup, because the program may replace them.
const fs = process.getBuiltinModule('node:fs');
const [access, exists] = [accessSync, existsSync];

interface FileBinding {
  readonly FileHandle: { readonly prototype: object };
  /** Only in newer versions of Node, which read or write a file with a single request. */
  readonly ReadFileJob?: { readonly prototype: object };
  readonly WriteFileJob?: { readonly prototype: object };
}

const watched = codeOf(markKinds, 'fs.watch');

export function installFileMarks(
  recorder: Recorder,
  resources: AsyncResources,
  ownFolders: readonly string[],
  registerPatch: RegisterPatch,
  currentSite: () => number,
): void {
  const files = new FileAccessMarks(recorder, ownFolders, currentSite);
  const binding = bindingWithoutWarning('fs') as FileBinding;
  const observe = (owner: object | undefined, name: string, observer: Observer): void =>
    observeCalls(owner, name, registerPatch, observer, () => files.isRecording);
  const opens: Observer = (_self, args) => (result) => files.opened(args[0], args[1], result);
  observe(binding, 'open', opens);
  observe(binding, 'openFileHandle', opens);
  observe(binding, 'close', (_self, args) => void files.closing(args[0]));
  observe(binding.FileHandle.prototype, 'close', (handle) => void files.closing(Reflect.get(handle, 'fd')));
  observe(binding, 'readFileUtf8', (_self, args) => files.accessing(args[0], 'read'));
  observe(binding, 'writeFileUtf8', (_self, args) => files.accessing(args[0], writeModeOf(args[2])));
  observe(binding, 'copyFile', (_self, args) => (args[3] === undefined ? files.accessing(args[1], 'rename') : undefined));
  observe(binding, 'rename', (_self, args) => {
    if (args[2] !== undefined && !fileExists(args[0])) return undefined;
    const onDone = files.accessing(args[1], 'rename');
    return args[2] === undefined ? onDone : () => onCompletion(resources, () => fileExists(args[0]) || onDone());
  });
  observe(binding.ReadFileJob?.prototype, 'run', (_self, args) => {
    const onDone = files.accessing(args[0], 'read');
    return () => onCompletion(resources, () => isAccessible(constants.R_OK, args[0]) && onDone());
  });
  // A job gets its flags in its constructor, which `node:fs` has taken from the binding before it could be patched.
  let jobMode: FileMode = 'update';
  for (const owner of binding.WriteFileJob === undefined ? [] : [fs, fs.promises])
    observe(owner, 'writeFile', (_self, args) => {
      const flag = dataProperty(args[2], 'flag') ?? 'w';
      jobMode = flag === 'w' ? 'replace' : flag === 'a' ? 'append' : 'update';
      return () => {
        jobMode = 'update';
      };
    });
  observe(binding.WriteFileJob?.prototype, 'run', (_self, args) => {
    const onDone = files.accessing(args[0], jobMode);
    return () => onCompletion(resources, () => isAccessible(constants.W_OK, args[0]) && onDone());
  });
}

function writeModeOf(flags: unknown): FileMode {
  return typeof flags === 'number' && modeOf(flags) !== 'read' ? modeOf(flags) : 'update';
}

/** Calls `act` when the request that was just created completes, even if it fails. The request is the newest async resource. */
function onCompletion(resources: AsyncResources, act: () => unknown): void {
  if (!resources.isEnabled) return;
  const id = resources.lastAsyncId;
  resources.watch(id, () => {
    resources.unwatch(id);
    guarded(() => void act());
  });
}

function fileExists(path: unknown): boolean {
  return typeof path === 'string' && exists(path);
}

function isAccessible(purpose: number, path: unknown): boolean {
  if (typeof path !== 'string') return false;
  access(path, purpose);
  return true;
}

/**
 * Records a mark for each change reported by `fs.watch` and `fs.watchFile`. What caused the change is not known. The handles of both
 * functions receive their path in the method `start`.
 */
export function installFileWatchMarks(
  recorder: Recorder,
  resources: AsyncResources,
  runFolder: string,
  registerPatch: RegisterPatch,
): void {
  const patched = new WeakSet<object>();
  const ids = new WeakMap<object, number>();
  resources.onInit(['FSEVENTWRAP', 'STATWATCHER'], (asyncId, type, handle) => {
    ids.set(handle, asyncId);
    const prototype = Object.getPrototypeOf(handle) as object;
    if (patched.has(prototype)) return;
    patched.add(prototype);
    patchMethod(prototype, 'start', registerPatch, (self, args, proceed) => {
      const id = ids.get(self as object);
      const path = withoutNamespace(String(args[0]));
      // Vite watches the whole project. Each write of records would wake it, and so cause further records, without end.
      if (type === 'FSEVENTWRAP' && isInRecording(path, runFolder)) return 0;
      if (id !== undefined) resources.watch(id, () => guarded(() => recorder.mark(watched, path)));
      return proceed();
    });
  });
}

/** Includes other runs, because two recorded programs would wake each other. */
function isInRecording(path: string, runFolder: string): boolean {
  let file = path;
  // Throws if the current folder was deleted.
  guarded(() => {
    file = absolutePath(path);
  });
  return (file + sep).startsWith(runFolder + sep) || file.includes(sep + tracesFolderName + sep);
}
