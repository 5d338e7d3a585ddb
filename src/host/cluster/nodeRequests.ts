// Requests to kill or restart a command of a cluster. They are files in the folder of its run, so any window of the user can make them.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type NodeAction, nodeActions } from '../../model/contract/cluster.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { leaveRequest } from '../runFolder/pauseAndResume.ts';
import { valueOrNull } from '../valueOrNull.ts';

const pathOf = (folder: string, action: NodeAction, start: number): string => join(folder, `${action}-${start}`);

/** `start`: the position of the command. @throws the Node.js system error if the folder is not writable */
export function requestNodeAction(folder: string, action: NodeAction, start: number): void {
  leaveRequest(pathOf(folder, action, start));
}

/** Returns each request once. */
export function takeNodeActions(folder: string, start: number): readonly NodeAction[] {
  return nodeActions.filter(
    (action) => existsSync(pathOf(folder, action, start)) && valueOrNull(() => removeOwn(pathOf(folder, action, start))) !== null,
  );
}
