// The result of `explore --duplicate`, apart from its findings. It is also the format of `--json`, so fields may only be added.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';
import type { GuardedRuns } from './guardedRuns.ts';
import type { PlacedSentence } from './retryReport.ts';

interface Reason {
  readonly text: string;
  /** Whether it is a sign of a race, so that the route is not "the same" even if another request to it was. */
  readonly outweighsSame: boolean;
  /** False if the route has nothing that the experiment could test. */
  readonly isDoubt: boolean;
}

export type UncheckedReason =
  | 'withoutFinding'
  | 'withoutLine'
  | 'crashed'
  | 'unexplained'
  | 'sameValue'
  | 'missedRow'
  | 'calledTwice'
  | 'acceptedTwice'
  | 'disturbed'
  | 'unknownStatement'
  | 'lateWork'
  | 'noOverlap'
  | 'stream'
  | 'unanswered'
  | 'upload'
  | 'tls'
  | 'http2'
  | 'busy'
  | 'cut'
  | 'noChange'
  | 'writingGet'
  | 'batched'
  | 'writingQuery'
  | 'onlyCalled'
  | 'query'
  | 'onlyReads';

const sign = ({ english }: TranslatableText): Reason => ({ text: english, outweighsSame: true, isDoubt: true });
const obstacle = ({ english }: TranslatableText): Reason => ({ text: english, outweighsSame: false, isDoubt: true });
const needless = ({ english }: TranslatableText): Reason => ({ text: english, outweighsSame: false, isDoubt: false });

/** The most telling first. */
export const uncheckedReasons: Readonly<Record<UncheckedReason, Reason>> = {
  withoutFinding: sign(
    translatableText(
      'Two concurrent requests had a worse result than two in sequence, but a comment suppresses the finding, or records are missing.',
    ),
  ),
  withoutLine: sign(
    translatableText(
      'Concurrent requests sent different statements, which can be a race. The code that sent them is unknown, which happens with callbacks.',
    ),
  ),
  crashed: sign(translatableText('The program had an uncaught error during these requests.')),
  unexplained: sign(
    translatableText(
      'Two concurrent requests had a worse result than two in sequence, but no database read explains it. The cause can be a race in memory, or a rate limit.',
    ),
  ),
  sameValue: sign(
    translatableText(
      'Two concurrent requests wrote the same value, and a later one wrote a different value. That is a lost update, unless the value is a timestamp.',
    ),
  ),
  missedRow: sign(
    translatableText(
      'Each request inserts a row after a query that can miss the other request’s row. That is a race if it breaks a rule, such as one active row.',
    ),
  ),
  calledTwice: sign(
    translatableText(
      'Two concurrent requests both had an effect, such as a call or a write to a file, but a later one did not. Check whether that does harm.',
    ),
  ),
  acceptedTwice: sign(
    translatableText(
      'Two concurrent requests were both accepted and made the same change, but a later one was rejected. Check for other effects, such as a mail.',
    ),
  ),
  disturbed: sign(translatableText('Concurrent requests sent different statements, but other work wrote to the database meanwhile.')),
  unknownStatement: obstacle(translatableText('A statement was not understood, or it is unknown which request sent it.')),
  lateWork: obstacle(translatableText('The handler keeps writing to the database long after its response.')),
  noOverlap: obstacle(
    translatableText(
      'The two requests did not overlap. A lock can be the reason, but SQLite statements and encrypted statements can’t be delayed to test that.',
    ),
  ),
  stream: obstacle(translatableText('The response is a stream, or larger than 4 MB.')),
  unanswered: obstacle(translatableText('A request had no response after 10 seconds.')),
  upload: obstacle(translatableText('The request body is a stream, or larger than 16 MB, so the request was not duplicated.')),
  tls: obstacle(translatableText('Requests with TLS are not duplicated. Serve plain HTTP for this run.')),
  http2: obstacle(translatableText('Requests with HTTP/2 are not duplicated.')),
  busy: obstacle(translatableText('The request arrived while another one was being duplicated, so it was sent only once.')),
  cut: obstacle(translatableText('The trace does not have all three requests, for example because the program or the client stopped.')),
  noChange: obstacle(
    translatableText(
      'The request changed nothing in a recorded database before its response. State in memory, files and other services is not compared.',
    ),
  ),
  writingGet: obstacle(translatableText('The route writes to a database, but requests with this HTTP method are not duplicated.')),
  batched: obstacle(translatableText('Another operation of its batch has a race. Send this one alone to check it.')),
  writingQuery: obstacle(translatableText('The query writes to a database, but only mutations are duplicated.')),
  onlyCalled: needless(translatableText('The route was called only by the handlers of other duplicated requests.')),
  query: needless(translatableText('Queries only read, so they need no check.')),
  onlyReads: needless(translatableText('Requests with this HTTP method only read, so they are not duplicated.')),
};

export interface RouteVerdict {
  /** `POST /articles/:slug/favorite`, or an operation such as `mutation addItem` */
  readonly name: string;
  readonly verdict: 'race' | 'same' | 'not checked';
  /** Both are set if it was not checked. */
  readonly reason?: string;
  readonly reasonCode?: UncheckedReason;
  /** The effects besides changes of rows that both concurrent requests had, but not the later one. It is absent if there are none. */
  readonly repeats?: readonly PlacedSentence[];
}

export interface DuplicationReport extends GuardedRuns {
  readonly version: 1;
  readonly routes: readonly RouteVerdict[];
  /** What is missing from the trace, as in `check --json`. */
  readonly missing: readonly string[];
  /** Whether a signal or the time limit has ended the program. */
  readonly isCanceled: boolean;
  readonly trace: string;
  /** Set if `trace` could not be written: the reason. */
  readonly unsaved?: string | undefined;
}

export function hasUncheckedWrites({ routes }: Pick<DuplicationReport, 'routes'>): boolean {
  return routes.some(({ reasonCode }) => reasonCode !== undefined && uncheckedReasons[reasonCode].isDoubt);
}
