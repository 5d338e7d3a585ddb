// Facts about hardware and operating system: of the machine, of a process and of a thread.

import { formatCounter } from '../../layout/counters/counterTracks.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { runOfLane } from '../../model/trace/runs.ts';
import type { MergedHeader } from '../../model/trace/trace.ts';
import type { Detail } from '../../protocol/timelineSource.ts';
import { describeMemoryGrowth } from '../../report/memoryGrowth.ts';
import { describeClock } from '../../text/describeClock.ts';
import { formatBytes } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';
import { fact } from './description.ts';

type Facts = Detail['facts'];

export function machineFacts({ trace }: TraceIndex, lane: LaneIndex): Facts {
  const { platform, architecture, cpus, cpuModel, memoryBytes, topology, controlGroup, container, virtualMachine } = runOfLane(
    trace,
    lane,
  ).machine;
  const kinds = [container, virtualMachine].filter((kind) => kind !== undefined);
  const limits = [
    ...(controlGroup?.cpus != null ? [`${formatCounter('cpus', controlGroup.cpus)} ${t('CPUs')}`] : []),
    ...(controlGroup?.memoryBytes != null ? [formatBytes(controlGroup.memoryBytes)] : []),
  ];
  return [
    fact(t('system'), `${platform} ${architecture}`),
    fact(t('CPUs'), `${cpus} × ${cpuModel}`),
    ...(topology === undefined
      ? []
      : [
          fact(
            t('topology'),
            `${translateCount(topology.sockets, 'socket', 'sockets')} × ${translateCount(topology.coresPerSocket, 'core', 'cores')} × ${translateCount(topology.threadsPerCore, 'thread', 'threads')}`,
          ),
        ]),
    fact(t('memory'), formatBytes(memoryBytes)),
    ...(kinds.length > 0 ? [fact(t('runs in'), kinds.join(` ${t('in')} `))] : []),
    ...(limits.length > 0 ? [fact(t('limits'), limits.join(', '))] : []),
    ...clockFacts(trace.header.merged?.machines ?? [], lane),
  ];
}

function clockFacts(machines: MergedHeader['machines'], lane: LaneIndex): Facts {
  const machine = machines.findIndex((each) => each.lane === lane);
  return machines.length > 1 && machine >= 0 ? [fact(t('clock'), describeClock(machines, machine))] : [];
}

/** Versions and thread pool size of a process. */
export function processFacts({ trace }: TraceIndex, lane: LaneIndex): Facts {
  const found = runOfLane(trace, lane).processes.find(({ pid }) => pid === trace.lanes[lane].pid);
  if (found === undefined || found.node === '') return [];
  const versions = [`node ${found.node}`, ...(found.v8 === '' ? [] : [`v8 ${found.v8}`]), ...(found.uv === '' ? [] : [`uv ${found.uv}`])];
  return [
    fact(t('versions'), versions.join(', ')),
    fact('Trace Concurrency', found.tracerVersion ?? t('unknown')),
    fact(t('libuv thread pool'), translateCount(found.threadPoolSize, 'thread', 'threads')),
  ];
}

export function memoryFacts({ trace }: TraceIndex, thread: ThreadIndex): Facts {
  const growth = describeMemoryGrowth(trace, thread);
  return growth === null ? [] : [fact(t('memory'), growth)];
}
