// The first answers in an exported page: the same as those of its worker, or none.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { firstFrameElements } from '../../../src/cli/output/firstFrame.ts';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import type { ViewHeight } from '../../../src/layout/rows/rowLayout.ts';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { type RecordedRun, readRun } from '../../../src/model/stored/recordedRun.ts';
import { excerptOf } from '../../../src/model/trace/excerpt.ts';
import { type FirstAnswers, minimapColumns } from '../../../src/protocol/firstAnswers.ts';
import { parseAnswers } from '../../../src/protocol/jsonArrays.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';
import { longRun, runOfWorkers } from '../../support/generatedRuns.ts';
import { recordedBytes, site, testManifest } from '../../support/recordStream.ts';
import { releasedRuns, releasesFolder } from '../../support/releases.ts';
import { byEffort } from '../../support/thorough.ts';

function answersIn(run: RecordedRun): [ViewHeight, FirstAnswers][] {
  const decode = (text: string): Uint8Array<ArrayBuffer> => new Uint8Array(Buffer.from(text, 'base64'));
  return [...firstFrameElements(run).matchAll(/data-first-answers="(\w+)">([^<]*)<\/script>/g)].map(([, height, json]) => [
    height as ViewHeight,
    parseAnswers(json, decode) as FirstAnswers,
  ]);
}

/** One call of each function. */
function runOfFunctions(names: readonly string[]): RecordedRun {
  const payload = recordedBytes({}, (records) => {
    records.sourceFile(
      '/app/app.ts',
      names.map((name, at) => site('async function', name, at + 1)),
    );
    for (const at of names.keys()) {
      records.enter(at * 10, at + 1);
      records.exit(at * 10 + 5, at + 2);
    }
  });
  return { manifest: testManifest, threads: [{ frames: [{ records: 2 * names.length, payload }], cutBytes: 0 }], damage: null };
}

describe('the first answers of an exported page', () => {
  it.each<[string, () => RecordedRun]>([
    ['a large run', () => longRun(101)],
    ['an excerpt', () => excerptOf(runOfWorkers(9), { fromNs: 300, toNs: 600 })],
    ...byEffort(['6ffe40f/folder'], releasedRuns).map((name): [string, () => RecordedRun] => [
      name,
      () => readRecordedRun(join(releasesFolder, name)),
    ]),
  ])('are those that its worker gives for %s', async (_, read) => {
    const embedded = answersIn(read());
    expect(embedded.map(([height]) => height)).toEqual(['low', 'normal', 'tall']);
    const packed = Buffer.concat(Array.from(packRun(read()), (part) => Buffer.from(part)));
    const open = openRun(readRun(packed), () => new Promise(() => undefined));
    for (const [viewHeight, { maxHeight: _height, ...answers }] of embedded) {
      const source = open();
      expect(answers).toEqual({
        overview: await source.overview(),
        minimap: await source.minimap(minimapColumns),
        list: await source.rows({ ...defaultRowOptions, viewHeight }),
        tile: await source.firstTile(),
      });
    }
  });

  it('keep a name that looks like markup as text', () => {
    const name = '</script><!--$&';
    expect(answersIn(runOfFunctions([name]))[0][1].list.rows.map(({ label }) => label)).toContain(name);
  });

  it('are left out if a frame is damaged, also after the first part', () => {
    const packed = Buffer.concat(Array.from(packRun(longRun(101)), (part) => Buffer.from(part)));
    packed[Math.floor(packed.length * 0.9)] ^= 1;
    expect(firstFrameElements(readRun(packed))).toBe('');
  });

  it('are left out if the file is truncated', () => {
    expect(firstFrameElements(readRun(readFileSync('test/fixtures/sample.ctrace').subarray(0, 20_000)))).toBe('');
  });

  it('are left out if they would take long, or be large', () => {
    expect(firstFrameElements(runOfWorkers(1001))).toBe('');
    const run = runOfWorkers(1);
    const understated = { records: 1, payload: new Uint8Array(3_100_000) };
    expect(firstFrameElements({ ...run, threads: [{ frames: [...run.threads[0].frames, understated], cutBytes: 0 }] })).toBe('');
    expect(firstFrameElements({ ...run, manifest: { ...run.manifest, command: ['x'.repeat(500_000)] } })).toBe('');
  });
});
