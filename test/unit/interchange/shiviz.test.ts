// The import and export of logs with vector clocks.

import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compareTraces } from '../../../src/analysis/diff/compareTraces.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { exportShiviz } from '../../../src/interchange/shiviz.ts';
import { describeNoFindings, isWhole } from '../../../src/report/missing.ts';
import { translateText } from '../../../src/text/translate.ts';
import { byEffort } from '../../support/thorough.ts';
import { arrowsOf, everything, imported, marksOf } from './otherTools.ts';

const events = [
  ['a', '{"a":1}', 'ping'],
  ['b', '{"a":1, "b":1}', 'pong'],
  ['a', '{"a":2, "b":1}', 'done'],
] as const;
const log = events.map(([host, clock, text]) => `${host} ${clock}\n${text}\n`).join('');
const arrows = ['a → b: ping', 'b → a: pong'];

/** Each step is a host, and which earlier events it receives from. */
const executions = fc.array(fc.tuple(fc.nat(3), fc.array(fc.nat(), { maxLength: 2 })), { minLength: 1, maxLength: 25 }).map((steps) => {
  const done: { host: number; clock: number[] }[] = [];
  for (const [host, sources] of steps) {
    const causes = [done.findLast((each) => each.host === host), ...sources.map((source) => done[source % done.length])];
    const clock = [0, 1, 2, 3].map((at) => Math.max(...causes.map((cause) => cause?.clock[at] ?? 0)) + (at === host ? 1 : 0));
    done.push({ host, clock });
  }
  return done.map(
    ({ host, clock }, at) => `h${host} ${JSON.stringify(Object.fromEntries(clock.map((value, of) => [`h${of}`, value])))}\nevent ${at}\n`,
  );
});

function clocksIn(text: string): unknown {
  const withoutZeros = (_: string, value: unknown): unknown => (value === 0 ? undefined : value);
  return Object.fromEntries(
    [...text.matchAll(/^(h\d) (\{.*\})\n(.*)/gm)].map(([, host, clock, name]) => [name, [host, JSON.parse(clock!, withoutZeros)]]),
  );
}

describe('the import of a ShiViz log', () => {
  it.each([
    ['GoVector', log],
    ['its parser in the first line', `(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n${log}`],
    ['texts before their clocks', events.map(([host, clock, text]) => `${text}\n${host} ${clock} \n`).join('')],
    ['one line for each event', events.map(([host, clock, text]) => `[INFO] [app/${host}] ${clock} ${text}\n`).join('')],
    ['CRLF and a BOM', `\ufeff${log.replaceAll('\n', '\r\n')}`],
    ['UTF-16', Buffer.from(`\ufeff${log}`, 'utf16le')],
    ['gzip', gzipSync(log)],
    ['a cut-off end', `${log}b {"a":2, "b`],
    [
      'TLC',
      `State 1: <Initial predicate>\n/\\ Host = a\n/\\ Clock = "{\\"a\\":0}"\n\n${events.map(([host, clock, text], at) => `State ${at + 2}: <${text} line 1>\n/\\ Clock = ${JSON.stringify(clock)}\n/\\ Host = "${host}"\n\n`).join('')}`,
    ],
  ])('finds the messages in a log with %s', (_, content) => {
    expect(arrowsOf(imported(content))).toEqual(arrows);
  });

  it('says where the trace is from, what it has left out, and that nothing was checked', () => {
    const trace = imported(log.replace('pong\n', 'pong\npanic: oops\n'));
    expect(trace.header.gaps.join('\n')).toMatch(
      /^Imported from file \(ShiViz\).*guessed.*1 line that the parser does not match, first line 5/s,
    );
    expect([collectFindings(trace), isWhole(trace), describeNoFindings(trace)]).toEqual([[], false, expect.stringMatching(/^Not checked/)]);
    expect([...exportNdjson(trace)].join('').match(/"basis":"imported"/g)).toHaveLength(2);
  });

  it('does not say that two imported traces agree', () => {
    const [a, b] = [log, log.replace('ping', 'other')].map((text) => ({ trace: imported(text), damage: null }));
    expect(translateText(compareTraces(a!, b!).headline)).toMatch(/^Nothing was compared/);
  });

  it('gives each execution its own nodes', () => {
    expect(arrowsOf(imported(`=== one ===\n${log}=== two ===\n${log}`))).toContain('a (two) → b (two): ping');
    expect(arrowsOf(imported(`${log}--\n${log}`, { delimiter: '^--$' }))).toContain('a (execution 2) → b (execution 2): ping');
  });

  it('keeps the other groups of a parser as fields, and masks secrets', () => {
    const parser = '(?<level>\\w+);(?<event>.*);(?<clock>.*);(?<host>.*)';
    expect(marksOf(imported('WARN;open pg://u:hunter2@db;{"a":1};a', { parser }))).toEqual(['a: open pg://***@db · level: WARN']);
  });

  it.each([
    [log + log, /^line 7: expected event 2 of "a", found event 1; .*--delimiter/],
    [log.replace('"a":2', '"a":3'), /^line 5: expected event 2 of "a", found event 3/],
    [log.replace('"a":2, "b":1', '"a":2, "c":1'), /^line 5: expected at most 0 for "c"/],
    [log.replace('{"a":1}', '{"a":1, "b":1}'), /^line 1: expected more than 1 for "a"/],
    [`${log}a {"a":3}\nforgot b\n`, /^line 7: expected at least 1 for "b".*line 5, found 0/],
    [log.replace('"b":1}', '"b":one}'), /^line 3: expected a vector clock .*, found "/],
    [`title\n${log}`, /^expected a clock in the first or in the last line.*--parser/],
    ['hello\n', /^line 1: expected OTLP, the JSON of Jaeger, Zipkin or Chrome, or lines .*found "hello"/],
    [Array.from({ length: 1001 }, (_, at) => `h${at} {"h${at}":1}\nx\n`).join(''), /^expected at most 1,000 hosts/],
  ])('refuses wrong log %# with the place and the cause', (content, error) => {
    expect(() => imported(content)).toThrow(error);
  });

  it('stops a parser from the log that does not end', () => {
    expect(() => imported(`(?<host>(a+)+)(?<clock>b)(?<event>c)\n\n${'a'.repeat(60)}`, {}, 30)).toThrow(/simpler --parser/);
  });

  it('exports the events and clocks that it has read, in any order of lines', async () => {
    const property = fc.property(executions, (lines) => {
      const exported = [...exportShiviz(imported(lines.toReversed().join('')), everything)].join('');
      expect(clocksIn(exported)).toEqual(clocksIn(lines.join('')));
    });
    await fc.assert(property, { numRuns: byEffort(25, 500) });
  });

  it('renumbers the clocks of a time range, so that they are valid again', () => {
    const exported = [...exportShiviz(imported(log), { fromNs: 2e6, toNs: Infinity })].join('');
    expect(exported.split('\n').slice(2)).toEqual(['b {"b":1}', 'pong', 'a {"a":1, "b":1}', 'done', '']);
  });
});
