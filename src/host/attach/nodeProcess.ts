// Finds the Node.js processes that can be attached to. Linux only.

import { readFileSync, readlinkSync } from 'node:fs';
import { constants } from 'node:os';
import type { ProcessIdentity } from '../../model/contract/launch.ts';
import { isNodeCommand } from '../../model/contract/nodeCommand.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { identifyProcess, listProcesses } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';

export interface NodeProcess {
  readonly identity: ProcessIdentity;
  readonly command: readonly string[];
  readonly cwd: string;
  /** Without a handler, the signal that opens the inspector would end the process. */
  readonly handlesSignal: boolean;
}

export function attachError(pid: number, reason: string): HostError {
  return new HostError('ATTACH_FAILED', `cannot attach to process ${pid}: ${reason}`);
}

/** Newest first. */
export function listNodeProcesses(): readonly NodeProcess[] {
  return listProcesses()
    .toSorted((a, b) => Number(b.startTime) - Number(a.startTime))
    .flatMap(({ pid }) => valueOrNull(() => findNodeProcess(pid)) ?? []);
}

/** @throws HostError ATTACH_FAILED unless it is a Node.js process of this user, in the same container */
export function findNodeProcess(pid: number): NodeProcess {
  if (process.platform !== 'linux') throw attachError(pid, 'attaching is only supported on Linux');
  try {
    return readNodeProcess(pid);
  } catch (error) {
    if (error instanceof HostError) throw error;
    throw attachError(pid, (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'there is no such process' : describeSystemError(error));
  }
}

function readNodeProcess(pid: number): NodeProcess {
  // Read first: if the pid is reused during the checks, the new process gets no signal.
  const identity = identifyProcess(pid);
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const field = (name: string): string[] => new RegExp(`\n${name}:\t(.*)`).exec(status)![1]!.split('\t');
  const link = (name: string): string => readlinkSync(`/proc/${pid}/${name}`);
  if (pid === process.pid || Number(field('Tgid')[0]) !== pid) throw attachError(pid, 'there is no such process');
  if (field('Uid').some((uid) => Number(uid) !== process.geteuid!())) throw attachError(pid, 'it belongs to another user');
  // A process can choose its name and command line, but not this link.
  const executable = link('exe').replace(/ \(deleted\)$/, '');
  if (!isNodeCommand(executable)) throw attachError(pid, `expected Node.js, found ${executable}`);
  if (['ns/mnt', 'ns/net', 'ns/pid'].some((name) => link(name) !== readlinkSync(`/proc/self/${name}`)))
    throw attachError(pid, 'it runs in another container or sandbox; run this command there');
  const caughtSignals = BigInt(`0x${field('SigCgt')[0]}`);
  const handlesSignal = ((caughtSignals >> BigInt(constants.signals.SIGUSR1 - 1)) & 1n) === 1n;
  return { identity, command: readList(pid, 'cmdline'), cwd: link('cwd'), handlesSignal };
}

/** @throws the Node.js system error if the process has ended */
export function readList(pid: number, file: 'cmdline' | 'environ'): readonly string[] {
  return readFileSync(`/proc/${pid}/${file}`, 'utf8').replace(/\0+$/, '').split('\0');
}
