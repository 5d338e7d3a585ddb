// Describes this machine for the trace: hardware, operating system, container and limits.

import { arch, availableParallelism, cpus, hostname, platform, totalmem } from 'node:os';
import type { MachineDescription, ProcessorTopology } from '../../model/stored/machine.ts';
import { containerKind, virtualMachineKind } from './machineKind.ts';
import { controlGroupLimits } from './machineLimits.ts';
import type { ReadText } from './systemFiles.ts';
import { readText } from './systemFiles.ts';

/** Omits fields that the system does not report. Never throws. */
export function describeMachine(): MachineDescription {
  const machine = describeHardware();
  return { ...machine, ...(platform() === 'linux' ? describeLinux(readText, machine.cpus) : { unsampled: unsampledReason(platform()) }) };
}

/** The part of {@link describeMachine} that takes little time. */
export function describeHardware(): MachineDescription {
  const cpuList = cpus();
  return {
    hostname: hostname(),
    platform: platform(),
    architecture: arch(),
    cpuModel: cpuList[0]?.model.trim() ?? '',
    cpus: cpuList.length,
    memoryBytes: totalmem(),
    availableParallelism: availableParallelism(),
  };
}

export function describeLinux(read: ReadText, cpuCount: number): Partial<MachineDescription> {
  const fields: { readonly [Field in keyof MachineDescription]?: MachineDescription[Field] | null } = {
    topology: processorTopology(read, cpuCount),
    controlGroup: controlGroupLimits(read),
    container: containerKind(read),
    virtualMachine: virtualMachineKind(read),
    unsampled:
      read('/proc/self/schedstat') === null
        ? 'CPU usage of threads was not sampled, because this kernel has no scheduling statistics.'
        : null,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null)) as Partial<MachineDescription>;
}

function unsampledReason(name: string): string {
  const system = { darwin: 'macOS', win32: 'Windows' }[name] ?? name;
  return `CPU usage of OS threads can't be sampled on ${system}. CPU and memory are those that each process reports for itself.`;
}

const folder = '/sys/devices/system/cpu/cpu0/topology';

/**
 * Reads the number of CPU sockets, cores and hardware threads on Linux.
 * Assumes that all sockets and cores are like those of the first CPU. Null if that is impossible, or the system does not report them.
 */
export function processorTopology(read: ReadText, cpuCount: number): ProcessorTopology | null {
  const inCore = countOf(read(`${folder}/core_cpus_list`) ?? read(`${folder}/thread_siblings_list`));
  const inSocket = countOf(read(`${folder}/package_cpus_list`) ?? read(`${folder}/core_siblings_list`));
  if (inCore === 0 || inSocket % inCore !== 0 || inSocket === 0 || cpuCount % inSocket !== 0 || cpuCount === 0) return null;
  return { sockets: cpuCount / inSocket, coresPerSocket: inSocket / inCore, threadsPerCore: inCore };
}

/** Counts the CPUs in a list such as `0-3,8-11`. Returns 0 if it is invalid. */
export function countOf(list: string | null): number {
  let count = 0;
  for (const range of list?.trim().split(',') ?? []) {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    if (first === undefined || Number(last) < Number(first)) return 0;
    count += Number(last) - Number(first) + 1;
  }
  return count;
}
