// Describes this machine for the trace: hardware, operating system, container and limits.

import { arch, availableParallelism, cpus, hostname, platform, totalmem } from 'node:os';
import type { MachineDescription, ProcessorTopology } from '../../model/stored/machine.ts';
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

/** Patterns for the path of the process's control group. Outer kinds come first, since containers can be nested. */
const containerPatterns: readonly (readonly [RegExp, string])[] = [
  [/kubepods/, 'kubernetes'],
  [/libpod/, 'podman'],
  [/docker/, 'docker'],
  [/\/lxc/, 'lxc'],
];

/** Detects the kind of container and virtual machine from files that every user may read. Null if none was detected. */
export function containerKind(read: ReadText): string | null {
  const groups = read('/proc/self/cgroup') ?? '';
  const fromGroup = containerPatterns.find(([pattern]) => pattern.test(groups))?.[1];
  if (fromGroup === 'kubernetes' || read('/var/run/secrets/kubernetes.io/serviceaccount/namespace') !== null) return 'kubernetes';
  if (read('/run/.containerenv') !== null) return 'podman';
  if (read('/.dockerenv') !== null) return 'docker';
  const named = read('/run/systemd/container')?.trim();
  return fromGroup ?? (named ? named : null);
}

const vendorPatterns: readonly (readonly [RegExp, string])[] = [
  [/vmware/i, 'vmware'],
  [/virtualbox|innotek/i, 'virtualbox'],
  [/microsoft corporation.*virtual machine/is, 'hyper-v'],
  [/parallels/i, 'parallels'],
  [/apple virtualization/i, 'apple'],
  [/\bxen\b/i, 'xen'],
  [/bochs|qemu|kvm|openstack|digitalocean|google compute engine/i, 'kvm'],
  // Bare-metal EC2 instances have ".metal" in their product name.
  [/^(?!.*\.metal).*amazon ec2/is, 'kvm'],
];

/** Null if none was detected. */
export function virtualMachineKind(read: ReadText): string | null {
  if (/microsoft/i.test(read('/proc/sys/kernel/osrelease') ?? '')) return 'wsl';
  const firmware = ['sys_vendor', 'product_name', 'bios_vendor'].map((file) => read(`/sys/class/dmi/id/${file}`) ?? '').join('\n');
  const fromFirmware = vendorPatterns.find(([pattern]) => pattern.test(firmware))?.[1];
  if (fromFirmware !== undefined) return fromFirmware;
  const hypervisor = read('/sys/hypervisor/type')?.trim();
  if (hypervisor) return hypervisor;
  // The hypervisor flag of x86 CPUs. ARM has none.
  return /^flags\s*:.*\bhypervisor\b/m.test(read('/proc/cpuinfo') ?? '') ? 'virtual machine' : null;
}
