// Describes this machine for the trace: hardware, operating system, container and limits.

import { closeSync, openSync, readlinkSync, readSync } from 'node:fs';
import { arch, availableParallelism, cpus, hostname, platform, totalmem } from 'node:os';
import type { ControlGroupLimits, MachineDescription, ProcessorTopology } from '../../model/stored/machine.ts';
import { valueOrNull } from '../valueOrNull.ts';

const mount = '/sys/fs/cgroup';
/** Version 1 represents "no limit" as the largest number of pages. */
const unlimitedBytes = 2 ** 62;

/** Returns the text of a file; null if it can't be read. */
type ReadText = (path: string) => string | null;

/** Only the start of longer files is read. `/proc/cpuinfo` repeats its lines for each CPU, and the kernel generates them slowly. */
const maxBytes = 16_384;

/** Omits fields that the system does not report. Never throws. */
export function describeMachine(): MachineDescription {
  const machine = describeHardware();
  return { ...machine, ...(platform() === 'linux' ? describeLinux(readText, machine.cpus) : { unsampled: unsampledReason(platform()) }) };
}

/** See `MachineDescription.instance`. Null on other systems than Linux. */
function instanceOfMachine(): string | null {
  const boot = platform() === 'linux' ? readText('/proc/sys/kernel/random/boot_id') : null;
  if (boot === null) return null;
  const network = valueOrNull(() => readlinkSync('/proc/self/ns/net')) ?? '';
  const offset = /^monotonic +(\S+) +(\S+)/m.exec(readText('/proc/self/timens_offsets') ?? '');
  return `${boot.slice(0, 8)} ${network} ${offset?.[1] ?? 0}.${offset?.[2] ?? 0}`;
}

/** The part of {@link describeMachine} that takes little time. */
export function describeHardware(): MachineDescription {
  const cpuList = cpus();
  const instance = instanceOfMachine();
  return {
    hostname: hostname(),
    platform: platform(),
    architecture: arch(),
    cpuModel: cpuList[0]?.model.trim() ?? '',
    cpus: cpuList.length,
    memoryBytes: totalmem(),
    availableParallelism: availableParallelism(),
    ...(instance !== null && { instance }),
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
  return `Waiting for a CPU can't be measured on ${system}. CPU and memory are those that each thread reports between its callbacks.`;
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

// CPU and memory limits of this process's Linux control group, version 1 or 2.

/** A limit also applies to all child groups, so the lowest limit of the group and its parents counts. Null without control groups. */
export function controlGroupLimits(read: ReadText): ControlGroupLimits | null {
  const groups = parseGroups(read('/proc/self/cgroup') ?? '');
  if (groups.size === 0) return null;
  const findLowestLimit = (controller: string, folder: string, limit: (group: string) => number | null): number | null => {
    const limits = groupAndParents(folder, groups.get(controller) ?? '/').flatMap((group) => limit(group) ?? []);
    return limits.length === 0 ? null : Math.min(...limits);
  };
  const isVersion1 = groups.has('cpu') || groups.has('memory');
  return {
    version: isVersion1 ? 1 : 2,
    cpus: groups.has('cpu')
      ? findLowestLimit('cpu', `${mount}/cpu`, readVersion1Quota(read))
      : findLowestLimit('', mount, readVersion2Quota(read)),
    memoryBytes: groups.has('memory')
      ? findLowestLimit('memory', `${mount}/memory`, (group) => parseBytes(read(`${group}/memory.limit_in_bytes`)))
      : findLowestLimit('', mount, (group) => parseBytes(read(`${group}/memory.max`))),
  };
}

/** Parses lines such as `4:memory:/path` into the group of each controller. The group of version 2 has an empty controller name. */
function parseGroups(text: string): ReadonlyMap<string, string> {
  const groups = new Map<string, string>();
  for (const [, controllers = '', path = ''] of text.matchAll(/^\d+:([^:\n]*):(\/.*)$/gm)) {
    for (const controller of controllers.split(',')) groups.set(controller, path);
  }
  return groups;
}

/** Folders of a group and all its parents. In a container, the mount may contain only the container's own group, whatever its path. */
function groupAndParents(folder: string, path: string): readonly string[] {
  const names = path.split('/').filter((name) => name !== '' && name !== '..');
  return Array.from({ length: names.length + 1 }, (_, above) => [folder, ...names.slice(0, names.length - above)].join('/'));
}

/** Parses `150000 100000`: microseconds of CPU time per period. `max 100000` means no limit. */
function readVersion2Quota(read: ReadText): (group: string) => number | null {
  return (group) => {
    const [quota, period] = (read(`${group}/cpu.max`) ?? '').trim().split(' ').map(Number);
    return cpusFromQuota(quota, period);
  };
}

function readVersion1Quota(read: ReadText): (group: string) => number | null {
  return (group) => cpusFromQuota(Number(read(`${group}/cpu.cfs_quota_us`) ?? Number.NaN), Number(read(`${group}/cpu.cfs_period_us`)));
}

function cpusFromQuota(quota: number | undefined, period: number | undefined): number | null {
  return quota !== undefined && period !== undefined && quota > 0 && period > 0 ? quota / period : null;
}

function parseBytes(text: string | null): number | null {
  const bytes = Number.parseInt(text ?? '', 10);
  return bytes > 0 && bytes < unlimitedBytes ? bytes : null;
}

// Reads the text files in which the system describes itself, such as those in `/proc` and `/sys`.

function readText(path: string): string | null {
  try {
    const file = openSync(path, 'r');
    try {
      const bytes = Buffer.alloc(maxBytes);
      return bytes.toString('utf8', 0, readSync(file, bytes, 0, maxBytes, 0));
    } finally {
      closeSync(file);
    }
  } catch {
    return null;
  }
}
