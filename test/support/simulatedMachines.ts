// Recorded runs of machines that exchange requests over TCP, each with its own clock.

import type { RunManifest } from '../../src/model/contract/launch.ts';
import { observationTypes } from '../../src/model/facts/observations.ts';
import type { RecordedRun } from '../../src/model/stored/recordedRun.ts';
import { codeOf, httpMarks, transports } from '../../src/model/vocabulary.ts';
import { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import type { MergeInput } from '../../src/replay/machines/mergeRuns.ts';
import { site, testManifest } from './recordStream.ts';

export interface SimulatedMachine {
  readonly name: string;
  /** From the true time to that of its records. Default: the same. */
  readonly clock?: (trueNs: number) => number;
  readonly manifest?: Partial<RunManifest>;
  /** Leaves `ended` out of the manifest. */
  readonly hasNoEnd?: true;
  /** Calls of an async function after each write and read. */
  readonly calls?: number;
  /** Writes further records at the end, instead of the one that says that the thread has ended. */
  readonly finish?: (records: RecordWriter, endNs: number) => void;
}

export interface SimulatedConnection {
  /** Indexes of machines; −1 for one that is not traced. */
  readonly client: number;
  readonly server: number;
  /** The keys of the two sockets. By default they agree. */
  readonly keys?: readonly [string, string];
  readonly session?: number;
  /** The true times at which a request is sent and received, and its response is sent and received. */
  readonly exchanges: readonly (readonly [number, number, number, number])[];
  readonly requestBytes?: number;
}

type Step = readonly [trueNs: number, write: (records: RecordWriter, timeNs: number) => void];

/** All programs have pid 11, and end at the true time `endNs`. */
export function simulateMachines(
  machines: readonly SimulatedMachine[],
  connections: readonly SimulatedConnection[],
  endNs: number,
): MergeInput[] {
  return machines.map((machine, index) => ({ name: machine.name, run: runOf(machine, index, connections, endNs) }));
}

function runOf(machine: SimulatedMachine, index: number, connections: readonly SimulatedConnection[], endNs: number): RecordedRun {
  const { name, clock = (trueNs) => trueNs, calls = 0, finish = (records, atNs) => records.end(atNs, 0, 0) } = machine;
  const runId = `run of ${name} ${index}`;
  const sockets = connections.flatMap((connection, at) =>
    [true, false].flatMap((isClient) => ((isClient ? connection.client : connection.server) === index ? { connection, at, isClient } : [])),
  );
  const steps = sockets.flatMap(({ connection, isClient }, at) => stepsOf(connection, isClient, at + 1)).sort(([a], [b]) => a - b);
  const writer = new RecordWriter();
  writer.output.writeInto(new Uint8Array(4096 + 200 * sockets.length + steps.length * (60 + 12 * calls)), 'none');
  writer.thread(JSON.stringify({ runId, pid: 11, threadId: 0, name: 'app.ts', startNs: 0, clockErrorNs: 100, writeMode: 'mapped' }));
  writer.sourceFile('/app/app.ts', [site('async function', 'handle', 1)]);
  for (const [id, { connection, at, isClient }] of sockets.entries()) {
    const [own, peer] = [`10.0.0.${connection.client + 2}:${30_000 + at}`, `10.0.0.${connection.server + 2}:80`];
    const keys = connection.keys ?? [`${own}>${peer}`, `${peer}>${own}`];
    writer.endpoint(codeOf(transports, connection.session === undefined ? 'tcp' : 'tls'), keys[isClient ? 0 : 1]);
    if (connection.session !== undefined) writer.observation(0, observationTypes.tlsSession.code, 0, [id + 1, connection.session]);
  }
  let task = 1;
  for (const [trueNs, write] of steps) {
    const timeNs = Math.round(clock(trueNs));
    write(writer, timeNs);
    for (let call = 0; call < calls; call++) {
      writer.enter(timeNs, 1);
      writer.exit(timeNs, ++task);
    }
  }
  const atNs = Math.round(clock(endNs));
  finish(writer, atNs);
  const manifest = {
    ...testManifest,
    runId,
    machine: { ...testManifest.machine, hostname: name },
    ...(!machine.hasNoEnd && { ended: { atNs, code: 0, signal: null } }),
  };
  const frame = { records: 3 + sockets.length + steps.length * (2 + 2 * calls), payload: writer.output.payload.slice() };
  return { manifest: { ...manifest, ...machine.manifest }, threads: [{ frames: [frame], cutBytes: 0, endNs: atNs }], damage: null };
}

function stepsOf({ exchanges, requestBytes = 100 }: SimulatedConnection, isClient: boolean, endpoint: number): readonly Step[] {
  const step = (trueNs: number, mark: (typeof httpMarks)[number], count: number): Step => [
    trueNs,
    (records, timeNs) => {
      const bytes = mark.startsWith('request') ? requestBytes : 300;
      records.http(timeNs, endpoint, codeOf(httpMarks, mark), count * bytes, 'GET /', mark.startsWith('request') ? 0 : 200, 0);
      records[mark.endsWith('Sent') ? 'write' : 'read'](timeNs, endpoint, count * bytes, bytes);
    },
  ];
  return exchanges.flatMap((times, count) =>
    isClient
      ? [step(times[0], 'requestSent', count), step(times[3], 'responseReceived', count)]
      : [step(times[1], 'requestReceived', count), step(times[2], 'responseSent', count)],
  );
}

/** `count` exchanges from `fromNs` on, each way taking `tripNs`. */
export function exchangesEvery(everyNs: number, count: number, fromNs = everyNs, tripNs = 100_000): SimulatedConnection['exchanges'] {
  return Array.from({ length: count }, (_, at) => {
    const sentNs = fromNs + at * everyNs;
    return [sentNs, sentNs + tripNs, sentNs + 2 * tripNs, sentNs + 3 * tripNs];
  });
}
