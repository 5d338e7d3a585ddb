// Runs the cases of test/packages/libraries/programs/services/contents.mjs, and checks the contents of their commands.

import assert from 'node:assert/strict';
import { commandsOf } from '../../src/analysis/attribution/commandFacts.ts';
import { entryOf } from '../../src/model/entryOf.ts';
import { isDateHash, nullHash, unknownHash, type ValueHash } from '../../src/model/trace/commandContent.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { recordedBytesOf } from './recordedBytes.ts';
import { type CaseOptions, recordCases } from './serviceCases.ts';

const select = 'SELECT * FROM notes WHERE id = $1 AND note = $2 AND done = $3 (a b c) 1: id=a note=b done=c due=date-d rest=null';
const sql = [
  'INSERT INTO notes VALUES ($1, $2, $3, $4, NULL) (a b c date-d) 1:',
  select,
  select,
  'SELECT $1, count(*) FROM notes WHERE id = $2 (e f) 1: =e count=f',
  'UPDATE notes SET rest = $1 WHERE note = $2 (a b) 1:',
  'DELETE FROM notes WHERE id = $1 (f) 0:',
];
const redis = ['SET $1 $2 PX $3 (a b c) 1: value=d', 'SET $1 $2 NX (a b) 0:', 'EVAL $1 (a) 1: value=b', 'GETDEL $1 (a) 1: value=b'];

export const contentsOfCase: Readonly<Record<string, readonly string[]>> = {
  pg: sql,
  postgresJs: sql,
  mysqlText: sql,
  mysqlPrepared: sql,
  mariadbText: sql,
  mariadbPrepared: sql,
  ioredis: redis,
  nodeRedis: redis,
  mongodb: [
    '{"insert":"notes","documents":[{"_id":"$1","tags":"$2","due":"$3","rest":null,"?4":"$5"}],"ordered":"$6"} (a b date-c d a e) 1:',
    '{"find":"notes","filter":{"_id":{"$in":["$1"]}}} (a) 1: _id=a tags=b due=date-c rest=null',
    '{"update":"notes","updates":[{"q":{"_id":"$1"},"u":{"$set":{"rest":"$2"}}}],"ordered":"$3"} (a b e) 1:',
    '{"findAndModify":"notes","query":{"_id":"$1"},"remove":"$2","new":"$3","upsert":"$4"} (a e f f) 1: _id=a tags=b due=date-c rest=b',
    '{"find":"notes","filter":{"note":"$1"}} (unknown) 0:',
  ],
};

/** `shape (inputs) count: cells` for each command that has inputs, but in SQL only for reads and writes. Each different hash gets the next letter. */
function describeContents(trace: Trace): readonly string[] {
  const labels = new Map([
    [unknownHash, 'unknown'],
    [nullHash, 'null'],
  ]);
  const nextLetter = (): string => 'abcdefghijklmnopqrstuvwxyz'[labels.size - 2]!;
  const labelOf = (hash: ValueHash): string => entryOf(labels, hash, () => (isDateHash(hash) ? `date-${nextLetter()}` : nextLetter()));
  return commandsOf(trace)
    .filter(({ role, service }) => service === 'Redis' || service === 'MongoDB' || role === 'read' || role === 'write')
    .flatMap(({ content }) => {
      if (!content?.inputs.length) return [];
      const inputs = content.inputs.map(labelOf).join(' ');
      const cells = content.cells.flatMap((row) => row.map((hash, at) => ` ${content.columns[at]}=${labelOf(hash)}`));
      return `${content.shape} (${inputs}) ${content.count}:${cells.join('')}`;
    });
}

export async function checkContents(name: string, options: CaseOptions): Promise<void> {
  const { trace, file } = await recordCases('contents', [name], options);
  const expected = contentsOfCase[name]!;
  assert.deepEqual(describeContents(trace), expected);
  assert.deepEqual(trace.header.gaps, []);
  const bytes = recordedBytesOf(file);
  assert.ok(bytes.includes(expected[0]!.split(' (a')[0]!), 'the search does not see the records');
  assert.ok(!/hush/i.test(bytes), 'the trace has a value');
}
