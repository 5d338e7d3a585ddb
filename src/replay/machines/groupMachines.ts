// Decides which runs were recorded on the same machine, and so share its clock and its loopback addresses.

import type { MergedRun, RunManifest } from '../../model/contract/launch.ts';

export interface GroupedMachine {
  readonly name: string;
  /** Wall-clock time at which its first run started. */
  readonly startedMs: number;
  /** In order of their starts. */
  readonly runs: readonly MergedRun[];
}

/** Clones of a virtual machine have the same name and boot id. Their clocks then disagree about the time between two runs. */
const toleranceMs = 1000;
const maxDrift = 1e-3;

/** In the order in which the machines first appear. O(runs × machines). */
export function groupMachines(manifests: readonly RunManifest[]): readonly GroupedMachine[] {
  const groups: RunManifest[][] = [];
  for (const manifest of manifests) {
    const group = groups.find(([first]) => isSameMachine(first, manifest));
    if (group === undefined) groups.push([manifest]);
    else group.push(manifest);
  }
  const uses = Map.groupBy(groups, ([{ machine }]) => machine.hostname);
  return groups.map((group, machine) => {
    const [first] = group.sort((a, b) => nanosecondsBetween(b, a));
    const { hostname } = first.machine;
    const same = uses.get(hostname)!;
    return {
      name: same.length > 1 ? `${hostname} #${same.indexOf(group) + 1}` : hostname,
      startedMs: Date.parse(first.startedAt),
      runs: group.map((manifest) => ({ manifest, machine, offsetNs: nanosecondsBetween(first, manifest) })),
    };
  });
}

function isSameMachine(a: RunManifest, b: RunManifest): boolean {
  const instances = [a, b].flatMap(({ machine }) => machine.instance ?? []);
  if (a.machine.hostname !== b.machine.hostname || new Set(instances).size > 1) return false;
  const apartMs = nanosecondsBetween(a, b) / 1e6;
  return Math.abs(Date.parse(b.startedAt) - Date.parse(a.startedAt) - apartMs) <= toleranceMs + Math.abs(apartMs) * maxDrift;
}

/** NaN if one has no monotonic clock. */
function nanosecondsBetween(from: RunManifest, to: RunManifest): number {
  if (from === to) return 0;
  return [from, to].every(({ origin }) => /^[1-9]\d{0,30}$/.test(origin)) ? Number(BigInt(to.origin) - BigInt(from.origin)) : Number.NaN;
}
