// Lists the uses of each file and folder. The removal of a folder is also a use of everything in it.

import type { FileMode } from '../../model/kinds/thingKinds.ts';
import { machineOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { filesOf } from '../things/files.ts';
import type { Thing } from '../things/thing.ts';
import type { Resource, Use, Verb } from './resource.ts';

const verbs: Readonly<Record<FileMode, Verb>> = {
  read: 'read',
  list: 'read',
  append: 'append',
  replace: 'write',
  update: 'write',
  rename: 'write',
  remove: 'write',
};

/** O(uses + files × depth of their paths). */
export function fileResourcesOf(trace: Trace): readonly Resource[] {
  const keyOf = ({ thread }: Thing, path: string): string => `${machineOf(trace, thread)} ${path}`;
  const usesByPath = new Map(filesOf(trace).map((file) => [keyOf(file, file.name), usesOf(trace, file)]));
  return filesOf(trace).map((file) => {
    const ofFolders = foldersOf(file.name).flatMap((folder) => usesByPath.get(keyOf(file, folder)) ?? []);
    const removals = ofFolders.filter(({ mode }) => mode === 'remove').map((use): Use => ({ ...use, isOfFolder: true }));
    const uses = [...usesByPath.get(keyOf(file, file.name))!, ...removals].sort((a, b) => a.startNs - b.startNs);
    return { kind: 'file', name: file.name, location: null, uses };
  });
}

function usesOf({ tasks }: Trace, { steps }: Thing): readonly Use[] {
  return steps
    .filter(({ step, task }) => step === 'open' && task >= 0)
    .map(({ task, source, timeNs, detail }) => {
      const mode = detail as FileMode;
      return { verb: verbs[mode], thread: tasks.thread[task], task, source, startNs: timeNs, endNs: timeNs, mode };
    });
}

function foldersOf(path: string): readonly string[] {
  return Array.from(path.matchAll(/[\\/]/g), ({ index }) => path.slice(0, index));
}
