// Lists the observations in the records of a run, without replaying them.

import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { observationKinds } from '../../../src/model/facts/observations.ts';
import { RecordReader } from '../../../src/model/wire/readRecords.ts';

type RecordVisitor = Parameters<RecordReader['read']>[1];

/** `kind` and `kind folder/file:line`, for each observation. */
export function factsIn(path: string): ReadonlySet<string> {
  const facts = new Set<string>();
  for (const { frames } of readRecordedRun(path).threads) {
    const places = [''];
    const records: Partial<RecordVisitor> = {
      sourceFile: (file, sites) => places.push(...sites.map(({ line }) => `${file.split(/[/\\]/).slice(-2).join('/')}:${line}`)),
      observation: (_time, kind, site) => facts.add(observationKinds[kind]).add(`${observationKinds[kind]} ${places[site]}`),
    };
    const visitor = new Proxy(records as RecordVisitor, { get: (known, name) => Reflect.get(known, name) ?? (() => {}) });
    const reader = new RecordReader();
    for (const { payload } of frames) reader.read(payload, visitor);
  }
  return facts;
}
