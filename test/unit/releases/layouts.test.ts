// Compares the layout of everything that is stored with the description in test/fixtures/layouts that has its version.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { searchFileVersion } from '../../../src/host/explore/savedSearch.ts';
import { manifestFileName, pauseFileName, segmentFileName } from '../../../src/model/contract/launch.ts';
import { lookFileName, lookReasons } from '../../../src/model/contract/levels.ts';
import { triggerKinds } from '../../../src/model/contract/triggers.ts';
import { observationKinds, observationTypes } from '../../../src/model/facts/observations.ts';
import { siteFields, siteKinds } from '../../../src/model/facts/sites.ts';
import { markTraits } from '../../../src/model/kinds/markKinds.ts';
import { spanTraits } from '../../../src/model/kinds/spanKinds.ts';
import { clusterScheduleVersion, scheduleFileVersion } from '../../../src/model/schedule/scheduleFile.ts';
import { chunkKinds, formatVersion } from '../../../src/model/stored/container.ts';
import { encodeContainer } from '../../../src/model/stored/encodeContainer.ts';
import { frameHeaderBytes, openFrame, segmentHeader, writeFrameHeader } from '../../../src/model/stored/segment.ts';
import * as vocabulary from '../../../src/model/vocabulary.ts';
import { type PlainRecordName, recordLayouts } from '../../../src/model/wire/opcodes.ts';
import type { Records } from '../../../src/model/wire/records.ts';
import { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { sequels } from '../../../src/model/wire/responses.ts';
import { itemKinds } from '../../../src/protocol/selection.ts';
import { storedVersions } from '../../../src/protocol/storedVersions.ts';
import { describeType, type Shape } from '../../support/describeType.ts';
import { readJson } from '../../support/releases.ts';

const root = join(import.meta.dirname, '../../..');
const typeIn = (file: string, name: string): Promise<Shape> => describeType(join(root, file), name);
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

const counts = {
  records: 1,
  lost: 2,
  strings: 3,
  sites: 4,
  shared: 5,
  series: 6,
  tasks: 7,
  task: 8,
  promises: 90,
  asyncId: 10,
  endpoints: 11,
};

/** Arguments for the records that have their own code in the writer, and for one plain record with each type of field. */
const samples: { readonly [Name in Exclude<keyof Records, PlainRecordName>]: Parameters<Records[Name]> } & {
  readonly [Name in PlainRecordName]?: Parameters<Records[Name]>;
} = {
  checkpoint: [1000, counts],
  enter: [1200, 3],
  exit: [1200, 5],
  throwing: [5],
  suspend: [1200, 5, 3, 80],
  resume: [1200, 5],
  returnPromise: [5, 80],
  resumeYield: [1200, 5],
  forAwait: [1200, 5, 3],
  promise: [80],
  settle: [1200, 80],
  reactionStart: [1200, 80],
  reactionEnd: [1200, 80],
  createdAt: [3],
  asyncInit: [1200, 20, 2, 15],
  asyncBefore: [1200, 20],
  asyncAfter: [1200, 20],
  asyncCancel: [1200, 20],
  asyncAborts: [20],
  endpoint: [1, 'key'],
  send: [1200, 1, 2, [3, 4]],
  receive: [1200, 1, 2, [3, 4]],
  write: [1200, 1, 2, 3],
  read: [1200, 1, 2, 3],
  http: [1200, 1, 2, 3, 'GET /', 200, 1],
  mark: [1200, 1, 'ä'],
  notify: [1200, 1, 2, 3, 4],
  sleep: [1200, 1, 2],
  awake: [1200, 1],
  waitAsync: [1200, 80, 1, 2, -1],
  aggregate: [1, 80, 2],
  skipTasks: [3],
  turnEnd: [1200],
  sourceFile: ['a.ts', [{ kind: 1, name: 'f', line: 2, column: 3, step: 'next step', callee: 'g' }]],
  observation: [1200, 1, 2, [3, 'text']],
  processExited: [1200, 300, -2, 'SIGINT'],
  span: [1200, 1, 2.4, 3, 'name'],
  sharedInMessage: [[1, 2]],
};

/** The bytes of a record, with those of the checkpoint before it. */
function encodeSample(name: string, values: readonly unknown[]): string {
  const writer = new RecordWriter();
  writer.output.writeInto(new Uint8Array(256), 'none');
  writer.checkpoint(1000, counts);
  Reflect.apply(writer[name as keyof Records], writer, values);
  return hex(writer.output.payload);
}

function without(shape: Shape, field: string): Shape {
  return Object.fromEntries(Object.entries(shape).filter(([name]) => name !== field));
}

async function describeTrace(): Promise<object> {
  const frameHeader = new Uint8Array(frameHeaderBytes);
  writeFrameHeader(frameHeader, 0, 1, 2 | openFrame);
  const markKinds = vocabulary.markKinds.filter((kind) => !markTraits[kind].isDerived);
  const spanKinds = vocabulary.spanKinds.filter((kind) => !spanTraits[kind].isDerived);
  const lists = { ...vocabulary, markKinds, spanKinds, siteKinds, sequels, lookReasons, triggerKinds };
  return {
    chunkKinds,
    container: hex(encodeContainer([{ kind: chunkKinds.frame, thread: 3, records: 4, startNs: 5, payload: Uint8Array.of(6) }])),
    segment: hex(segmentHeader()) + hex(frameHeader),
    files: [manifestFileName, pauseFileName, lookFileName, segmentFileName({ pid: 1, startNs: 2, threadId: 3, fileIndex: 4 })],
    // The writers store neither of these two fields.
    manifest: without(await typeIn('src/model/contract/launch.ts', 'RunManifest'), 'convertedFrom?'),
    threadHeader: without(await typeIn('src/model/contract/threadHeader.ts', 'ThreadHeader'), 'omitsEnds?'),
    fileEnd: await typeIn('src/model/stored/container.ts', 'FileEnd'),
    samplerHeader: await typeIn('src/model/stored/machine.ts', 'SamplerHeader'),
    samplerEnd: await typeIn('src/model/stored/machine.ts', 'SamplerEnd'),
    records: Object.fromEntries(Object.values(recordLayouts).map(({ opcode, fields }) => [opcode, fields.join(' ')])),
    encodedRecords: Object.fromEntries(Object.entries(samples).map(([name, values]) => [name, encodeSample(name, values)])),
    enumerations: Object.fromEntries(Object.entries(lists).filter(([, list]) => Array.isArray(list))),
  };
}

async function describeSearch(): Promise<object> {
  const file = await typeIn('src/host/explore/savedSearch.ts', 'SearchFile');
  return { ...without(file, 'state'), state: await typeIn('src/cli/explore/exploreAllOrders.ts', 'SavedState') };
}

/** The view has selections and bookmarks, whose kinds are in a list of their own. */
const withItemKinds = async (fields: Promise<Shape>): Promise<object> => ({ fields: await fields, itemKinds });

const layouts: readonly (readonly [name: string, version: number, describeLayout: () => Promise<unknown>])[] = [
  ['trace', formatVersion, describeTrace],
  ['schedule', scheduleFileVersion, () => typeIn('src/model/schedule/scheduleFile.ts', 'ScheduleFile')],
  ['schedule', clusterScheduleVersion, () => typeIn('src/model/schedule/scheduleFile.ts', 'ClusterScheduleFile')],
  ['search', searchFileVersion, describeSearch],
  ['notes', storedVersions.notes, () => withItemKinds(typeIn('src/protocol/notes.ts', 'RunNotes'))],
  ['savedView', storedVersions.savedView, () => withItemKinds(typeIn('webview/host/savedView.ts', 'PersistedState'))],
  ['sharedView', storedVersions.sharedView, () => withItemKinds(typeIn('webview/share/sharedView.ts', 'SharedView'))],
];

/** Each list by its path. A field is its name and its type, and a list of names is a list of its own. */
function describeFacts(): Readonly<Record<string, readonly string[]>> {
  const rows = [['site', siteFields] as const, ...observationKinds.map((kind) => [kind, observationTypes[kind].fields] as const)];
  const lists = rows.flatMap(([row, { names, types }]) => [
    [row, names.map((name, at) => `${name} ${typeof types[at] === 'string' ? types[at] : 'name'}`)],
    ...names.flatMap((name, at) => (typeof types[at] === 'string' ? [] : [[`${row}.${name}`, types[at]]])),
  ]);
  return { observationKinds, ...Object.fromEntries(lists) };
}

describe('stored data', () => {
  it('only appends to the kinds of observations, and to the fields of observations and sites', () => {
    const pinned = readJson(join(root, 'test/fixtures/layouts/facts.json')) as ReturnType<typeof describeFacts>;
    const current = describeFacts();
    expect(Object.fromEntries(Object.entries(pinned).map(([path, list]) => [path, current[path]?.slice(0, list.length)]))).toEqual(pinned);
  });

  it.each(layouts)('keeps the layout of %s version %d', async (name, version, describeLayout) => {
    const layout: unknown = JSON.parse(JSON.stringify(await describeLayout()));
    const fileName = `${name}-${version}.json`;
    const pinned = join(root, 'test/fixtures/layouts', fileName);
    if (!existsSync(pinned)) {
      mkdirSync(join(root, 'build'), { recursive: true });
      writeFileSync(join(root, 'build', fileName), `${JSON.stringify(layout, null, 1)}\n`);
      expect.fail(`This version has no description yet. Copy build/${fileName} to test/fixtures/layouts.`);
    }
    expect(layout, 'A new layout needs a new version and a converter: see docs/reference/compatibility.md').toEqual(readJson(pinned));
  });
});
