// Reads the shape of each command once.

import { entryOf } from '../../../model/entryOf.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isWithinLimit } from '../../cutSearches.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { readMongo } from './readMongo.ts';
import { readRedis } from './readRedis.ts';
import { isMigration, readSql } from './readSql.ts';
import type { Reading } from './statement.ts';

/** Of all shapes that are parsed. */
const maxParsedLength = 500_000;

const parsedOf = oncePerTrace(() => ({ readings: new Map<Command['service'], Map<string, Reading>>(), length: 0 }));

export function readingOf(trace: Trace, { service, content }: Command): Reading {
  if (content === undefined) return 'no data';
  const { shape } = content;
  const parsed = parsedOf(trace);
  const readings = entryOf(parsed.readings, service, () => new Map<string, Reading>());
  return entryOf(readings, shape, () => {
    if (isMigration(shape)) return 'no data';
    parsed.length += shape.length;
    if (shape === '' || !isWithinLimit(trace, parsed.length, maxParsedLength, 'different statements')) return 'not understood';
    if (service === 'Redis') return readRedis(shape);
    return service === 'MongoDB' ? readMongo(shape) : readSql(shape, service);
  });
}
