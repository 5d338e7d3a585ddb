// Lets the tracer's decoders read the shapes of statements, by which a replay notices that the program sends another statement.

import { entryOf } from '../../model/entryOf.ts';
import { hashText } from '../../model/schedule/random.ts';
import type { ContentTools, Draft } from '../../tracer/features/services/content/draft.ts';
import { SqlShaper } from '../../tracer/features/services/content/sqlShaper.ts';
import type { Dialect } from '../../tracer/features/services/content/sqlTokens.ts';
import { ValueHasher } from '../../tracer/features/services/content/valueHasher.ts';

/** The hashes of values are never used, so they need no secret. */
const noSecret = '0'.repeat(32);

export function createShapeTools(): ContentTools {
  const hasher = new ValueHasher(noSecret);
  const shapers = new Map<Dialect, SqlShaper>();
  return { isRecording: true, hasher, shaperOf: (dialect) => entryOf(shapers, dialect, () => new SqlShaper(hasher, dialect)) };
}

/** Digits don't count, because the name of a test's table often has a process id. */
export function checksumOfShapes(drafts: readonly Draft[]): number {
  const shapes = drafts.map(({ shape }) => shape);
  return hashText(shapes.join().replace(/\d/g, ''));
}
