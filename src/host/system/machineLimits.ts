// CPU and memory limits of this process's Linux control group, version 1 or 2.

import type { ControlGroupLimits } from '../../model/stored/machine.ts';
import type { ReadText } from './systemFiles.ts';

const mount = '/sys/fs/cgroup';
/** Version 1 represents "no limit" as the largest number of pages. */
const unlimitedBytes = 2 ** 62;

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
