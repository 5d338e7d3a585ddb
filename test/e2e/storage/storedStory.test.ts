// A stored story is a cache: it equals the computed one, and is used only for its own trace, code and language.

import { appendFileSync, copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { storyElementOf } from '../../../src/cli/output/storyElement.ts';
import { type CreateSource, followTrace } from '../../../src/extension/editor/followTrace.ts';
import { findStoryFile, type StoryReader } from '../../../src/extension/editor/storyCache.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { countRecords } from '../../../src/model/stored/recordedRun.ts';
import { parseStory } from '../../../src/protocol/storedStory.ts';
import { maxRecordsAtOnce } from '../../../src/viewmodel/firstPart.ts';
import { recordSource } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

// The rows of several threads are numbered in the order of their replay, and the finding is late in the run.
const program = `const { Worker, isMainThread } = require('node:worker_threads');
  const { setImmediate: turn } = require('node:timers/promises');
  let total = 0;
  async function add() { total += await turn(1); }
  async function work() {
    for (let round = 0; round < 52000; round++) await (round % 100 === 0 ? turn() : null);
    await Promise.all([add(), add()]);
  }
  if (isMainThread) new Worker(__filename);
  work();`;

let trace: string;
let reader: StoryReader;
const open = async (file, by) =>
  (await new Promise<CreateSource>((resolve, reject) => followTrace(file, resolve, reject, undefined, by)))();

beforeAll(async () => {
  ({ trace } = await recordSource('busy.cjs', program));
  reader = { code: join(makeFolder(), 'worker.cjs'), language: 'en' };
  writeFileSync(reader.code, '');
});

it('the story of a page, and that of a second opening, equal the one that a view computes', async () => {
  const run = readRecordedRun(trace);
  expect(countRecords(run)).toBeGreaterThan(maxRecordsAtOnce);
  const first = await open(trace, reader);
  expect(await first.storedStory()).toBeNull();
  const computed = await first.runStory();
  expect(computed.findings.map(({ rule }) => rule)).toContain('read-await-write');

  expect(await (await open(trace, reader)).storedStory()).toEqual(computed);
  expect(parseStory(/>(.*)<\/script>/s.exec(storyElementOf(run))[1])).toEqual(computed);
});

it('is ignored for another language, another trace, other code, and if it is damaged', async () => {
  const copy = join(makeFolder(), 'copy.ctrace');
  copyFileSync(trace, copy);
  const fileOf = (by = reader) => findStoryFile(copy, readRecordedRun(copy), by);
  const files = [fileOf(), fileOf({ ...reader, language: 'es' })];
  appendFileSync(copy, '\0');
  files.push(fileOf());
  appendFileSync(reader.code, ';');
  files.push(fileOf());
  expect(new Set(files).size).toBe(4);

  const source = await open(copy, reader);
  await source.runStory();
  const stored = readFileSync(fileOf(), 'utf8');
  const [cutOff, edited] = [stored.slice(0, -9), stored.replace('"timeSpent"', '"timeSpend"')];
  for (const damaged of ['', cutOff, edited]) {
    writeFileSync(fileOf(), damaged);
    expect(await source.storedStory()).toBeNull();
  }
});
