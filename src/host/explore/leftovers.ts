// Finds the processes of an exploration by a variable that they inherit, also if they have left their process group.

import { sep } from 'node:path';
import { slotVariable } from '../../model/schedule/contract.ts';
import { identifyProcess, listPids, readEnvironment, signalProcess } from '../system/processes.ts';

/** Kills the processes of the runs whose logs are in or below `folder`, and returns their number. Only Linux shows them. */
export function killLeftovers(folder: string): number {
  if (process.platform !== 'linux') return 0;
  const start = `${slotVariable}=${folder}${sep}`;
  const pids = listPids().filter((pid) => readEnvironment(pid)?.some((variable) => (variable + sep).startsWith(start)));
  for (const pid of pids) signalProcess(identifyProcess(pid), 'SIGKILL');
  return pids.length;
}
