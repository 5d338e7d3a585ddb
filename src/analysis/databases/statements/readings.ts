// Reads the shape of each command once.

import { entryOf } from '../../../model/entryOf.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isWithinLimit } from '../../cutSearches.ts';
import { oncePerTrace } from '../../oncePerTrace.ts';
import { readMongo } from './readMongo.ts';
import { readRedis } from './readRedis.ts';
import { readSql } from './readSql.ts';
import type { Reading } from './statement.ts';

/** Of all shapes that are parsed. The parser reads about 100,000 characters a second. */
const maxParsedLength = 500_000;

const parsedOf = oncePerTrace(() => ({ readings: new Map<string, Reading>(), length: 0 }));

export function readingOf(trace: Trace, { service, content }: Command): Reading {
  if (content === undefined) return 'no data';
  const { shape } = content;
  const parsed = parsedOf(trace);
  return entryOf(parsed.readings, shape, () => {
    parsed.length += shape.length;
    if (shape === '' || !isWithinLimit(trace, parsed.length, maxParsedLength, 'different statements')) return 'not understood';
    if (service === 'Redis') return readRedis(shape);
    return service === 'MongoDB' ? readMongo(shape) : readSql(shape);
  });
}
