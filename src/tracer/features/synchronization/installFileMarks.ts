// Records reads and writes of files, in Node's internal `fs` binding that all APIs for files use, and the changes that watchers report.

import { accessSync, constants, existsSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { attempt } from '../../../model/attempt.ts';
import { tracesFolderName } from '../../../model/contract/launch.ts';
import type { FileMode } from '../../../model/kinds/thingKinds.ts';
import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { bindingWithoutWarning } from '../../base/bindingWithoutWarning.ts';
import { guarded } from '../../base/guard.ts';
import { apply } from '../../base/intrinsics.ts';
import { intercept, observe } from '../../base/patch.ts';
import { dataProperty } from '../../base/properties.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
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

/** It returns what to call with the result, unless the call throws. */
type OnCall = (self: object, args: readonly unknown[]) => ((result: unknown) => void) | undefined;

const watched = codeOf(markKinds, 'fs.watch');

export const fileAccesses: Feature = { name: 'files', level: 'watch', start: installFileMarks };

function installFileMarks({ recorder, resources, stacks, contract }: Tracer): void {
  const share = new Share();
  const files = new FileAccessMarks(recorder, [contract.folder, contract.cache, dirname(contract.preload)], () =>
    stacks.currentSite(share),
  );
  const binding = bindingWithoutWarning('fs') as FileBinding;
  const around = (owner: object | undefined, name: string, listener: OnCall): void => {
    // These functions run no code of the program, so their calls don't nest.
    let onResult: ReturnType<OnCall>;
    observe('files', owner, name, {
      raisesLimit: true,
      before(self, args) {
        onResult = undefined;
        if (files.isRecording) onResult = listener(self, args);
      },
      after(_self, _args, result) {
        const pending = onResult;
        onResult = undefined;
        pending?.(result);
      },
    });
  };
  const opens: OnCall = (_self, args) => (result) => files.opened(args[0], args[1], result);
  around(binding, 'open', opens);
  around(binding, 'openFileHandle', opens);
  around(binding, 'close', (_self, args) => void files.closing(args[0]));
  around(binding.FileHandle.prototype, 'close', (handle) => void files.closing(Reflect.get(handle, 'fd')));
  around(binding, 'readFileUtf8', (_self, args) => files.accessing(args[0], 'read'));
  around(binding, 'writeFileUtf8', (_self, args) => files.accessing(args[0], writeModeOf(args[2])));
  around(binding, 'copyFile', (_self, args) => (args[3] === undefined ? files.accessing(args[1], 'rename') : undefined));
  around(binding, 'rename', (_self, args) => {
    if (args[2] !== undefined && !fileExists(args[0])) return undefined;
    const onDone = files.accessing(args[1], 'rename');
    return args[2] === undefined ? onDone : () => onCompletion(resources, () => fileExists(args[0]) || onDone());
  });
  around(binding.ReadFileJob?.prototype, 'run', (_self, args) => {
    const onDone = files.accessing(args[0], 'read');
    return () => onCompletion(resources, () => isAccessible(constants.R_OK, args[0]) && onDone());
  });
  // A job gets its flags in its constructor, which `node:fs` has taken from the binding before it could be patched.
  let jobMode: FileMode = 'update';
  for (const owner of binding.WriteFileJob === undefined ? [] : [fs, fs.promises])
    around(owner, 'writeFile', (_self, args) => {
      const flag = dataProperty(args[2], 'flag') ?? 'w';
      jobMode = flag === 'w' ? 'replace' : flag === 'a' ? 'append' : 'update';
      return () => {
        jobMode = 'update';
      };
    });
  around(binding.WriteFileJob?.prototype, 'run', (_self, args) => {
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
    guarded('files', () => void act());
  });
}

function fileExists(path: unknown): boolean {
  return typeof path === 'string' && exists(path);
}

function isAccessible(purpose: number, path: unknown): boolean {
  if (typeof path !== 'string') return false;
  return attempt(() => access(path, purpose) === undefined) === true;
}

export const fileWatchers: Feature = { name: 'file watchers', level: 'watch', start: installFileWatchMarks };

/**
 * Records a mark for each change reported by `fs.watch` and `fs.watchFile`. What caused the change is not known. The handles of both
 * functions receive their path in the method `start`.
 */
function installFileWatchMarks({ recorder, resources, contract }: Tracer): void {
  const patched = new WeakSet<object>();
  const ids = new WeakMap<object, number>();
  resources.onInit('files', ['FSEVENTWRAP', 'STATWATCHER'], (asyncId, type, handle) => {
    ids.set(handle, asyncId);
    const prototype = Object.getPrototypeOf(handle) as object;
    if (patched.has(prototype)) return;
    patched.add(prototype);
    intercept(prototype, 'start', (start, self, args) => {
      const id = ids.get(self as object);
      const path = withoutNamespace(String(args[0]));
      // Vite watches the whole project. Each write of records would wake it, and so cause further records, without end.
      if (type === 'FSEVENTWRAP' && isInRecording(path, contract.folder)) return 0;
      if (id !== undefined) resources.watch(id, () => guarded('files', () => recorder.mark(watched, path)));
      return apply(start, self, args);
    });
  });
}

/** Includes other runs, because two recorded programs would wake each other. */
function isInRecording(path: string, runFolder: string): boolean {
  const file = absolutePath(path);
  return (file + sep).startsWith(runFolder + sep) || file.includes(sep + tracesFolderName + sep);
}
