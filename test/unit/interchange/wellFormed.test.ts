// Exports are valid for strict parsers.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportDiagram } from '../../../src/interchange/exportDiagram.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { type Observation, observationTypes } from '../../../src/model/facts/observations.ts';
import { allTime } from '../../../src/viewmodel/statistics/laneTimes.ts';
import { secondRelease } from '../../support/releases.ts';
import { imported } from './otherTools.ts';

it('no line of NDJSON has a key twice', () => {
  const { trace } = loadTrace(join(secondRelease, 'full.ctrace'));
  const observations = Object.entries(observationTypes).map(([kind, { fields }]) => {
    const values = fields.names.map((name, at) => [name, fields.types[at] === 'text' ? 'own' : 0]);
    return { kind, timeNs: 0, task: 0, source: 0, ...Object.fromEntries(values) } as Observation;
  });
  const lines = [...exportNdjson({ ...trace, observations })];
  const countKeys = (json: string): number => json.split('":').length;
  expect(lines.filter((line) => countKeys(line) !== countKeys(JSON.stringify(JSON.parse(line))))).toEqual([]);
});

it('the values of a message have no control characters in SVG', () => {
  const trace = imported('send\na {"a":1}\nreceive\nb {"a":1,"b":1}\n');
  const strings = [...trace.strings, JSON.stringify({ color: '\x1b[31mred\0' })];
  const messages = { ...trace.messages, values: Uint32Array.of(strings.length - 1) };
  expect(exportDiagram({ ...trace, strings, messages }, 'svg', allTime)).toContain('(red\ufffd)');
});
