// Describes this machine for the trace: hardware, operating system, container and limits.

import { arch, availableParallelism, cpus, hostname, platform, totalmem } from 'node:os';
import type { MachineDescription } from '../../model/stored/machine.ts';
import { containerKind, virtualMachineKind } from './machineKind.ts';
import { controlGroupLimits } from './machineLimits.ts';
import { processorTopology } from './machineTopology.ts';
import { type ReadText, readText } from './systemFiles.ts';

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
