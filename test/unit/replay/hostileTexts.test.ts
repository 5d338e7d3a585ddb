// Texts of a trace are untrusted: none may control a terminal or reverse the order of characters on a page.

import { expect, it } from 'vitest';
import { TraceFormatError } from '../../../src/model/errors.ts';
import { parseManifest } from '../../../src/model/stored/manifest.ts';
import { codeOf, httpMarks, markKinds, spanKinds, transports } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

/** Clears the screen (in two encodings), sets the title, reverses the following characters, and begins another title. */
const hostile = 'a\u001b[2J\u009b2J\u001b]0;title\u0007\u202eb\u2066\u2028\u001b]0;title';
const unsafe = /[^\P{Cc}\t\n\r]|\p{Bidi_Control}|[\u2028\u2029]/u;

function hostileRecords(text: string) {
  return segmentOf({ name: text, nodeVersion: text }, (records) => {
    records.string(text);
    records.sourceFile(text, [site('async function', text, 1)]);
    records.enter(1, 1);
    records.spawnThread(2, 5, text);
    records.spawnProcess(3, 9, text);
    records.processExited(4, 9, 0, text);
    records.asyncInit(5, 1, 1, 0);
    records.endpoint(codeOf(transports, 'broadcastChannel'), `1 ${text}`);
    records.send(6, 1, 0, []);
    records.endpoint(codeOf(transports, 'tcp'), `1.2.3.4:5>${text}`);
    records.write(7, 2, 0, 10);
    records.http(7, 2, codeOf(httpMarks, 'requestSent'), 0, text, 0, 0);
    for (const kind of markKinds) records.mark(8, codeOf(markKinds, kind), text);
    records.span(9, codeOf(spanKinds, 'performance.measure'), 1, 1, text);
    records.end(10, 0, 0);
  });
}

it('a replayed trace contains no control characters and none that change the writing direction', () => {
  const { machine } = testManifest;
  const manifest = { ...testManifest, command: [hostile], cwd: hostile, machine: { ...machine, hostname: hostile, cpuModel: hostile } };
  const trace = replay(parseManifest(JSON.stringify(manifest)), [hostileRecords(hostile)]);
  const texts: unknown[] = [];
  JSON.stringify([trace.header, trace.lanes, trace.strings], (_name, value: unknown) => {
    texts.push(value);
    return value;
  });
  expect(texts.filter((text) => typeof text === 'string' && text.includes('title')).length).toBeGreaterThanOrEqual(10);
  expect(texts.filter((text) => typeof text === 'string' && unsafe.test(text))).toEqual([]);
});

it('a replayed trace keeps line breaks and tabs, and has no color codes', () => {
  const trace = replay(testManifest, [hostileRecords('\u001b[1;31mred\u001b[0m\n\tבְּרֵאשִׁית')]);
  expect(trace.strings).toContain('red\n\tבְּרֵאשִׁית');
});

it('an error about a trace contains no such characters either', () => {
  expect(new TraceFormatError('TRACE_DAMAGED', `found ${hostile}`).message).not.toMatch(unsafe);
  expect(() => parseManifest(JSON.stringify({ ...testManifest, level: hostile }))).toThrow(/level: expected/);
});
