// Cuts the bytes of a stream into the chunks of a recording. The operating system and servers cut them by chance.
//
// Equal bytes get their recorded length. Other bytes from a database are cut at the same answers, so that a step resumes the same calls.
// For example, Postgres has sent a notice and then its answer, and now sends only the answer. The first step then gets one byte of the
// answer, and the second step gets the rest. No step is skipped, so a chunk that is only late is still waited for.

import type { AnswerPosition, ScheduleStep } from '../../model/schedule/schedule.ts';
import { crc32 } from '../../model/stored/crc32.ts';
import { type Callback, countBytes, joinBytes, leadingChunks, type Operation } from '../operations.ts';
import type { AnswerEnds } from '../servers/answerEnds.ts';

/**
 * Returns how many of the held bytes the step gets, or undefined if more are expected.
 * @param mayBeShort - whether fewer bytes than recorded will do, where no answer shows that some are missing
 */
export function chooseLength({ held, answers }: Operation, step: ScheduleStep, mayBeShort: boolean): number | undefined {
  const [length, checksum] = step.data!;
  const chunks = leadingChunks(held);
  const total = countBytes(chunks);
  if (total >= length && crc32(joinBytes(chunks, length)) === checksum) return length;

  const hasEnded = chunks.length < held.length;
  if (step.answers === undefined || !answers?.isKnown) return findNearestEnd(chunks, 0, length, hasEnded || mayBeShort);
  return cutAtAnswers(chunks, answers, step.answers, length, hasEnded || mayBeShort) ?? (hasEnded ? total : undefined);
}

function cutAtAnswers(
  chunks: readonly Callback[],
  answers: AnswerEnds,
  [count, furtherBytes]: AnswerPosition,
  recordedLength: number,
  mayBeShort: boolean,
): number | undefined {
  const total = countBytes(chunks);
  const ofAnswers = answers.lengthUpTo(count, total);
  if (ofAnswers === undefined) return undefined;
  if (ofAnswers > 0 && furtherBytes === 0) return ofAnswers;

  const wanted = ofAnswers > 0 ? ofAnswers + furtherBytes : recordedLength;
  const withNextAnswer = answers.lengthUpTo(count + 1, total);
  if (withNextAnswer === undefined) return findNearestEnd(chunks, ofAnswers, wanted, mayBeShort);
  // The end of the next answer belongs to a later step.
  return wanted < withNextAnswer ? wanted : Math.max(1, ofAnswers);
}

/** For bytes that differ from the recorded ones, for example by a port number. */
function findNearestEnd(chunks: readonly Callback[], least: number, wanted: number, mayBeShort: boolean): number | undefined {
  const ends: number[] = [];
  for (const { bytes } of chunks) ends.push((ends.at(-1) ?? 0) + bytes!.length);
  const total = ends.at(-1)!;
  if (total < wanted) return mayBeShort ? total : undefined;
  const possible = ends.filter((end) => end >= least);
  return possible.reduce((nearest, end) => (Math.abs(end - wanted) < Math.abs(nearest - wanted) ? end : nearest));
}
