// Records a mark for each change reported by `fs.watch` and `fs.watchFile`. What caused the change is not known.

import { resolve, sep } from 'node:path';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { codeOf, markKinds } from '../../model/vocabulary.ts';
import { guarded, patchMethod, type RegisterPatch } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import type { AsyncResources } from '../tasks/asyncResources.ts';

const watched = codeOf(markKinds, 'fs.watch');

/** The handles of both functions receive their path in the method `start`. */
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
      const path = String(args[0]);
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
    file = resolve(path);
  });
  return (file + sep).startsWith(runFolder + sep) || file.includes(sep + tracesFolderName + sep);
}
