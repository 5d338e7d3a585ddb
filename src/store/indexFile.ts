// The index of one bundle, as a Parquet file that any SQL engine can query.

import { parquetReadObjects } from 'hyparquet';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { type BundleName, sectionsKey } from './keys.ts';
import type { Requests, RunFacts } from './scanRun.ts';

export interface BundleIndex extends RunFacts {
  readonly records: number;
  /** The kind and the detail of its trigger; empty if it has none. */
  readonly trigger: string;
  /** The keys of the requests that it has made or answered. */
  readonly requests: ReadonlySet<string>;
  /** Number of earlier bundles of the run that could not be uploaded. */
  readonly lost: number;
}

type Kind = 'records' | 'lost' | 'trigger' | 'request' | 'route' | 'trace' | 'address' | 'peer';
type Row = readonly [kind: Kind, value: string, count: number, maxMs: number];

export const maxIndexBytes = 64e6;

export function encodeIndex(name: BundleName, index: BundleIndex): Uint8Array {
  const plain = (kind: Kind, values: Iterable<string>): Row[] => Array.from(values, (value) => [kind, value, 1, 0]);
  const counted = (kind: Kind, all: RunFacts['routes']): Row[] =>
    Array.from(all, ([value, { count, maxMs }]) => [kind, value, count, maxMs]);
  const rows: readonly Row[] = [
    ['records', '', index.records, 0],
    ['lost', '', index.lost, 0],
    ...plain('trigger', index.trigger === '' ? [] : [index.trigger]),
    ...plain('request', index.requests),
    ...plain('address', index.addresses),
    ...plain('peer', index.peers),
    ...counted('route', index.routes),
    ...counted('trace', index.traceIds),
  ];
  const same = <Value>(value: Value): Value[] => rows.map(() => value);
  const columnData = [
    { name: 'machine', type: 'STRING', data: same(name.machine) },
    { name: 'run_id', type: 'STRING', data: same(name.runId) },
    { name: 'from_time', type: 'TIMESTAMP', data: same(new Date(name.fromMs)) },
    { name: 'to_time', type: 'TIMESTAMP', data: same(new Date(name.toMs)) },
    { name: 'object', type: 'STRING', data: same(sectionsKey(name)) },
    { name: 'kind', type: 'STRING', data: rows.map((row) => row[0]) },
    { name: 'value', type: 'STRING', data: rows.map((row) => row[1]) },
    { name: 'count', type: 'INT64', data: rows.map((row) => BigInt(row[2])) },
    { name: 'max_ms', type: 'DOUBLE', data: rows.map((row) => row[3]) },
  ] as const;
  return new Uint8Array(parquetWriteBuffer({ columnData: [...columnData] }));
}

/** Ignores unknown kinds. Rejects if the bytes are not such a file. */
export async function decodeIndex(bytes: Uint8Array): Promise<BundleIndex> {
  const rows = await parquetReadObjects({ file: new Uint8Array(bytes).buffer, columns: ['kind', 'value', 'count', 'max_ms'] });
  const byKind = Map.groupBy(rows, (row) => row.kind as unknown);
  const of = (kind: Kind): readonly (readonly [string, Requests])[] =>
    (byKind.get(kind) ?? []).map((row) => [String(row.value), { count: Number(row.count) || 0, maxMs: Number(row.max_ms) || 0 }]);
  const values = (kind: Kind): ReadonlySet<string> => new Set(of(kind).map(([value]) => value));
  return {
    records: of('records')[0]?.[1].count ?? 0,
    lost: of('lost')[0]?.[1].count ?? 0,
    trigger: of('trigger')[0]?.[0] ?? '',
    requests: values('request'),
    addresses: values('address'),
    peers: values('peer'),
    routes: new Map(of('route')),
    traceIds: new Map(of('trace')),
  };
}
