// Describes the machine, its processes and its thread pools as text.

import type { MachineUse, PoolWarning } from '../../analysis/summary/machineUse.ts';
import type { MachineDescription, ProcessDescription } from '../../model/stored/machine.ts';
import { formatBytes, formatCount, formatDuration, formatQuantity } from '../../text/format.ts';
import { printable } from '../terminal/printable.ts';

/** `2 × Intel Xeon (1 socket × 2 cores × 1 thread), 25.3 GB, docker in kvm, limited to 1.5 CPUs` */
export function machineText(machine: MachineDescription): string {
  const { cpus, cpuModel, topology, memoryBytes, container, virtualMachine } = machine;
  const shape =
    topology === undefined
      ? ''
      : ` (${formatQuantity(topology.sockets, 'socket')} × ${formatQuantity(topology.coresPerSocket, 'core')} × ${formatQuantity(topology.threadsPerCore, 'thread')})`;
  const kinds = [container, virtualMachine].filter((kind) => kind !== undefined);
  return printable(
    [
      `${cpus} × ${cpuModel || 'CPU'}${shape}`,
      formatBytes(memoryBytes),
      ...(kinds.length === 0 ? [] : [kinds.join(' in ')]),
      ...limitTexts(machine),
    ].join(', '),
  );
}

function limitTexts({ cpus, availableParallelism, controlGroup, memoryBytes }: MachineDescription): readonly string[] {
  const limits: string[] = [];
  if (controlGroup?.cpus != null) limits.push(`${Number(controlGroup.cpus.toFixed(2))} CPUs`);
  else if (availableParallelism !== undefined && availableParallelism < cpus) limits.push(formatQuantity(availableParallelism, 'CPU'));
  if (controlGroup?.memoryBytes != null && controlGroup.memoryBytes < memoryBytes) limits.push(formatBytes(controlGroup.memoryBytes));
  return limits.length === 0 ? [] : [`limited to ${limits.join(' and ')}`];
}

/** Distinct descriptions of processes, for example `node 24.21.0, v8 13.6, uv 1.52.1, 4 pool threads, Trace Concurrency 0.8.0`. */
export function processTexts(processes: readonly ProcessDescription[]): readonly string[] {
  const descriptions = processes.map(({ node, v8, uv, threadPoolSize, tracerVersion }) => {
    const versions = [
      ['node', node],
      ['v8', v8],
      ['uv', uv],
    ].flatMap(([name, version]) => (version === '' ? [] : [`${name} ${version}`]));
    const tracer = `Trace Concurrency ${tracerVersion ?? 'version unknown'}`;
    return printable([...versions, formatQuantity(threadPoolSize, 'pool thread'), tracer].join(', '));
  });
  return [...new Set(descriptions)];
}

/** One sentence for each thread pool with an unsuitable size. */
export function warningTexts({ warnings, cpus }: MachineUse): readonly string[] {
  return warnings.map((warning) => warningText(warning, cpus === 1 ? '1 CPU' : `${Number(cpus.toFixed(2))} CPUs`));
}

function warningText(warning: PoolWarning, cpus: string): string {
  const time = formatDuration(warning.forNs);
  switch (warning.kind) {
    case 'poolTooSmall':
      return `The libuv thread pool of ${printable(warning.process)} (${formatQuantity(warning.threads, 'thread')}) is too small: for ${time}, up to ${formatQuantity(warning.maxQueued, 'request')} waited for it while a CPU was idle. Set UV_THREADPOOL_SIZE to change its size.`;
    case 'poolTooLarge':
      return `The libuv thread pool of ${printable(warning.process)} (${formatQuantity(warning.threads, 'thread')}) is too large: for ${time}, up to ${threadCount(warning.maxBusy)} of them competed for ${cpus}. Set UV_THREADPOOL_SIZE to change its size.`;
    case 'tooManyThreads':
      return `${formatCount(warning.threads)} JavaScript threads are too many for this machine: for ${time}, up to ${threadCount(warning.maxBusy)} of them competed for ${cpus}.`;
  }
}

function threadCount(threads: number): string {
  return formatCount(Math.max(1, Math.round(threads)));
}
