// The Raft template on three hosts, with a client on a fourth. Their merged trace is compared with the known clocks.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { clockErrorAt, createMapping } from '../../../src/model/stored/merged.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { transports, unmatchedReasons } from '../../../src/model/vocabulary.ts';
import { formatDuration } from '../../../src/text/format.ts';
import { attempt, commandLine, median, type SoakResult, workloads } from '../soak.ts';
import { containerAddress, type HostName, hosts, type Network } from './hosts.ts';

const servers = ['a', 'b', 'c'] as const;

export async function* raftOnHosts(network: Network, folder: string, level: string): AsyncGenerator<SoakResult, void> {
  const merged = join(folder, `raft-${level}.ctrace`);
  const traces = await recordCluster(network, folder, level);
  execFileSync(process.execPath, [commandLine, 'merge', ...traces, '-o', merged], { stdio: 'inherit' });
  const { trace } = loadTrace(merged);
  yield await attempt(`level ${level}, messages`, async () => checkMessages(trace, level));
  yield await attempt(`level ${level}, the true clocks are inside the bounds`, async () => checkClocks(merged));
  if (level === 'full') yield await attempt('the election is in the diagram', async () => checkElection(merged, trace));
}

async function recordCluster(network: Network, folder: string, level: string): Promise<readonly string[]> {
  const traceOf = (host: HostName): string => join(folder, `${host}-${level}.ctrace`);
  const record = (host: HostName): string[] => [process.execPath, commandLine, 'run', '--quiet', '--level', level, '--out', traceOf(host)];
  const members = servers.map((host) => `${host}=${hosts[host].address}:19001`).join();
  const main = join(import.meta.dirname, '../../../src/templates/raft/src/main.ts');
  const running = servers.map((host) => {
    const [address, port] = host === 'c' ? [containerAddress, 19_100] : [hosts[host].address, 19_000];
    const options = [
      '--id',
      host,
      '--first-start',
      '--members',
      members,
      '--listen',
      `${address}:${port + 1}`,
      '--http',
      `${address}:${port + 2}`,
    ];
    const limited = ['timeout', '--foreground', '--signal=INT', '--kill-after=20', '22'];
    return network.start(host, [...limited, ...record(host), main, ...options, '--folder', join(folder, `data-${host}-${level}`)]);
  });
  const ends = running.map((child) => once(child, 'exit'));
  await Promise.all(running.map((child) => once(child.stdout!, 'data')));
  const client = network.start('u', [
    ...record('u'),
    join(workloads, 'raftClient.mjs'),
    '10',
    ...servers.map((host) => `${hosts[host].address}:19002`),
  ]);
  await Promise.all([...ends, once(client, 'exit')]);
  return [...servers, 'u' as const].map(traceOf);
}

/** A message that was on its way when its receiver ended has no other side. Level `watch` records only HTTP, and not all of it. */
function checkMessages({ messages, events, header }: Trace, level: string): string {
  const rows = Array.from({ length: messages.count }, (_, row) => row).filter((row) =>
    ['http', level === 'full' ? 'tcp' : ''].includes(transports[messages.transport[row]]),
  );
  const {
    none = [],
    closed = [],
    inFlight = [],
    lost = [],
    ...others
  } = Object.groupBy(rows, (row) => unmatchedReasons[messages.reason[row]]);
  assert.deepEqual(
    Object.entries(others).map(([reason, same]) => `${same.length} ${reason}`),
    [],
  );
  assert.ok(lost.length <= (level === 'full' ? 0 : none.length / 20), `${lost.length} have no record at their peer`);
  assert.ok(none.length > 200, `only ${none.length} messages`);
  assert.ok(
    none.every((row) => events.timeNs.at(messages.send[row]) <= events.timeNs.at(messages.receive[row])),
    'an arrow points backwards',
  );
  assert.deepEqual(header.gaps, []);
  return `${none.length} matched, ${closed.length + inFlight.length} sent to a server that had ended, ${lost.length} without a record at their peer`;
}

function checkClocks(merged: string): string {
  const { machines, runs } = readRecordedRun(merged).manifest.merged!;
  const trueOrigins = runs.map(
    ({ manifest }) => BigInt(manifest.origin) - BigInt(hosts[manifest.machine.hostname as HostName].offsetSeconds) * 10n ** 9n,
  );
  const texts = runs.slice(1).map(({ machine, offsetNs, manifest }, at) => {
    assert.equal(machines[machine].anchor, 0);
    const [own, reference] = [createMapping(machines[machine].clock, offsetNs), createMapping(machines[0].clock, runs[0].offsetNs)];
    const samples = Array.from({ length: 99 }, (_, step) => {
      const recordedNs = Math.round((manifest.ended!.atNs * (step + 1)) / 100);
      const errorNs = Math.abs(own(recordedNs) - reference(recordedNs + Number(trueOrigins[at + 1] - trueOrigins[0])));
      const boundNs = clockErrorAt(machines[machine], own(recordedNs));
      assert.ok(errorNs <= boundNs, `${machines[machine].name} is wrong by ${errorNs} ns, but its bound is ${boundNs} ns`);
      return { errorNs, boundNs };
    });
    const middle = (field: 'errorNs' | 'boundNs'): string => formatDuration(median(samples.map((sample) => sample[field])));
    return `${machines[machine].name} ${middle('errorNs')} of ±${middle('boundNs')}`;
  });
  return `median errors ${texts.join(', ')}`;
}

function checkElection(merged: string, { events, strings }: Trace): void {
  const marks = Array.from({ length: events.count }, (_, event) => event).filter((event) =>
    strings[events.name[event]].startsWith('leader of'),
  );
  const until = `${Math.ceil(Math.min(...marks.map((event) => events.timeNs.at(event))) / 1e6) + 10}ms`;
  const diagram = execFileSync(process.execPath, [commandLine, 'export', merged, '--format', 'mermaid', '--to', until, '-o', '-'], {
    encoding: 'utf8',
  });
  assert.match(diagram, /requestVote/);
  assert.match(diagram, /leader of term/);
}
