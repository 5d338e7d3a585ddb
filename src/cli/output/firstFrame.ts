// The elements from which an exported page draws its first frame, while its worker still starts.

import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { stringifyAnswers } from '../../protocol/jsonArrays.ts';
import { firstAnswersElement } from '../../protocol/pageElements.ts';
import { computeFirstAnswers } from '../../viewmodel/firstAnswers.ts';
import { maxRecordsAtOnce } from '../../viewmodel/firstPart.ts';

/** Of each of the three elements. The browser reads all of them before it draws. */
const maxElementBytes = 500_000;
/** A run that is replayed at once has a few bytes for each record. More would take long, or mean that its counts are wrong. */
const maxBytesAtOnce = 15 * maxRecordsAtOnce;

/** Empty if the answers can't be computed. The page then waits for its worker, which also reports what is wrong. */
export function firstFrameElements(run: RecordedRun): string {
  try {
    const bytes = readAllFrames(run);
    // The page gets a damaged run without its damaged frames, and so with other indexes.
    if (run.damage !== null || (countRecords(run) <= maxRecordsAtOnce && bytes > maxBytesAtOnce)) return '';
    return [...computeFirstAnswers(run)]
      .map(([height, answers]) => firstAnswersElement(height, stringifyAnswers(answers, toBase64)))
      .filter((element) => Buffer.byteLength(element) <= maxElementBytes)
      .join('');
  } catch {
    return '';
  }
}

/** Returns their size. @throws TraceFormatError if one is damaged */
function readAllFrames({ threads }: RecordedRun): number {
  return threads.flatMap(({ frames }) => frames).reduce((sum, { payload }) => sum + payload.length, 0);
}

function toBase64({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString('base64');
}
