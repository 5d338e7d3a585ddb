// Detects the kind of container and virtual machine from files that every user may read.

import type { ReadText } from './systemFiles.ts';

/** Patterns for the path of the process's control group. Outer kinds come first, since containers can be nested. */
const containerPatterns: readonly (readonly [RegExp, string])[] = [
  [/kubepods/, 'kubernetes'],
  [/libpod/, 'podman'],
  [/docker/, 'docker'],
  [/\/lxc/, 'lxc'],
];

/** Null if none was detected. */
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
