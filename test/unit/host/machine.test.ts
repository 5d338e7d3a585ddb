// Description of the machine, read from the files of different systems.

import { describe, expect, it } from 'vitest';
import {
  containerKind,
  controlGroupLimits,
  countOf,
  describeLinux,
  describeMachine,
  processorTopology,
  virtualMachineKind,
} from '../../../src/host/system/machine.ts';
import { threadPoolSizeOf } from '../../../src/model/stored/machine.ts';
import { parseManifest } from '../../../src/model/stored/manifest.ts';
import { manifest } from './recordedFolder.ts';

const files =
  (contents: Readonly<Record<string, string>>) =>
  (path: string): string | null =>
    contents[path] ?? null;

const topology = '/sys/devices/system/cpu/cpu0/topology';

describe('processorTopology', () => {
  it('returns sockets, cores per socket and threads per core', () => {
    const read = files({ [`${topology}/core_cpus_list`]: '0,16\n', [`${topology}/package_cpus_list`]: '0-7,16-23\n' });
    expect(processorTopology(read, 32)).toEqual({ sockets: 2, coresPerSocket: 8, threadsPerCore: 2 });
  });

  it('reads the file names of older kernels', () => {
    const read = files({ [`${topology}/thread_siblings_list`]: '0\n', [`${topology}/core_siblings_list`]: '0-3\n' });
    expect(processorTopology(read, 4)).toEqual({ sockets: 1, coresPerSocket: 4, threadsPerCore: 1 });
  });

  it('returns null when the counts do not multiply to the number of CPUs', () => {
    const read = files({ [`${topology}/core_cpus_list`]: '0-1', [`${topology}/package_cpus_list`]: '0-7' });
    expect(processorTopology(read, 12)).toBeNull();
    expect(processorTopology(files({}), 12)).toBeNull();
  });

  it.each([
    ['0-3,8-11', 8],
    ['5', 1],
    ['3-1', 0],
    ['', 0],
    ['all', 0],
  ])('countOf reads the CPU list %j as %i CPUs', (list, count) => expect(countOf(list)).toBe(count));
});

describe('controlGroupLimits', () => {
  it('returns the lowest limits of the group and its parents, in version 2', () => {
    const read = files({
      '/proc/self/cgroup': '0::/a/b\n',
      '/sys/fs/cgroup/a/b/cpu.max': 'max 100000\n',
      '/sys/fs/cgroup/a/cpu.max': '150000 100000\n',
      '/sys/fs/cgroup/a/b/memory.max': '1000\n',
      '/sys/fs/cgroup/a/memory.max': '2000\n',
      '/sys/fs/cgroup/memory.max': 'max\n',
    });
    expect(controlGroupLimits(read)).toEqual({ version: 2, cpus: 1.5, memoryBytes: 1000 });
  });

  it('reads the limits at the mount point, as seen from inside a container', () => {
    const read = files({ '/proc/self/cgroup': '0::/../../elsewhere\n', '/sys/fs/cgroup/cpu.max': '50000 100000' });
    expect(controlGroupLimits(read)).toEqual({ version: 2, cpus: 0.5, memoryBytes: null });
  });

  it('reads version 1', () => {
    const read = files({
      '/proc/self/cgroup': '4:memory:/docker/x\n3:cpu,cpuacct:/docker/x\n1:name=systemd:/\n',
      '/sys/fs/cgroup/cpu/cpu.cfs_quota_us': '200000',
      '/sys/fs/cgroup/cpu/cpu.cfs_period_us': '100000',
      '/sys/fs/cgroup/memory/memory.limit_in_bytes': '9223372036854771712',
    });
    expect(controlGroupLimits(read)).toEqual({ version: 1, cpus: 2, memoryBytes: null });
  });

  it('returns null for a missing limit, and null without control groups', () => {
    const read = files({ '/proc/self/cgroup': '1:cpu:/\n', '/sys/fs/cgroup/cpu/cpu.cfs_quota_us': '-1' });
    expect(controlGroupLimits(read)).toEqual({ version: 1, cpus: null, memoryBytes: null });
    expect(controlGroupLimits(files({}))).toBeNull();
  });
});

describe('describeMachine', () => {
  it.each([
    ['docker', { '/.dockerenv': '' }],
    ['podman', { '/run/.containerenv': '' }],
    ['kubernetes', { '/.dockerenv': '', '/proc/self/cgroup': '0::/kubepods/x\n' }],
    ['lxc', { '/proc/self/cgroup': '0::/lxc/x\n' }],
    ['systemd-nspawn', { '/run/systemd/container': 'systemd-nspawn\n' }],
    [null, { '/proc/self/cgroup': '0::/init.scope\n' }],
  ])('detects the container %s', (kind, contents) => expect(containerKind(files(contents))).toBe(kind));

  it.each([
    ['wsl', { '/proc/sys/kernel/osrelease': '5.15.0-microsoft-standard-WSL2' }],
    ['kvm', { '/sys/class/dmi/id/sys_vendor': 'QEMU\n' }],
    ['kvm', { '/sys/class/dmi/id/sys_vendor': 'Amazon EC2\n', '/sys/class/dmi/id/product_name': 'm5.large\n' }],
    [null, { '/sys/class/dmi/id/sys_vendor': 'Amazon EC2\n', '/sys/class/dmi/id/product_name': 'm5.metal\n' }],
    ['vmware', { '/sys/class/dmi/id/sys_vendor': 'VMware, Inc.\n' }],
    ['hyper-v', { '/sys/class/dmi/id/sys_vendor': 'Microsoft Corporation\n', '/sys/class/dmi/id/product_name': 'Virtual Machine\n' }],
    [null, { '/sys/class/dmi/id/sys_vendor': 'Microsoft Corporation\n', '/sys/class/dmi/id/product_name': 'Surface Pro\n' }],
    ['xen', { '/sys/hypervisor/type': 'xen\n' }],
    ['virtual machine', { '/proc/cpuinfo': 'processor : 0\nflags\t\t: fpu hypervisor lahf_lm\n' }],
    [null, { '/proc/cpuinfo': 'processor : 0\nflags\t\t: fpu lahf_lm\n' }],
  ])('detects the virtual machine %s', (kind, contents) => expect(virtualMachineKind(files(contents))).toBe(kind));

  it('returns a description that the manifest preserves', () => {
    const machine = describeMachine();
    expect(parseManifest(JSON.stringify({ ...manifest, machine })).machine).toEqual(machine);
  });

  it('explains that threads are not sampled when the kernel has no scheduling statistics', () => {
    expect(describeLinux(files({}), 1)).toEqual({ unsampled: expect.stringMatching(/scheduling statistics/) });
    expect(describeLinux(files({ '/proc/self/schedstat': '1 2 3' }), 1)).toEqual({});
  });

  it('parseManifest ignores invalid fields of the machine', () => {
    const nonsense = { ...manifest.machine, topology: { sockets: -1 }, controlGroup: 'none', container: 7, availableParallelism: 'two' };
    expect(parseManifest(JSON.stringify({ ...manifest, machine: nonsense })).machine).toEqual(manifest.machine);
  });
});

describe('threadPoolSizeOf', () => {
  it.each([
    [undefined, 4],
    ['', 1],
    ['8', 8],
    ['0', 1],
    ['many', 1],
    ['5000', 1024],
    ['-1', 1024],
  ])('returns, for the UV_THREADPOOL_SIZE %j, the size %i', (setting, size) => expect(threadPoolSizeOf(setting)).toBe(size));
});
