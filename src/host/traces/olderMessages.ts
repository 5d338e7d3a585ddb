// Applies the rules for the messages of errors to a run whose tracer wrote every message.
//
// Such a run has a message in each observation `error`. The steps of the error follow it closely, so its frame and the next one show
// whether the program has caught the error for good. That message is left out, and any other one is masked.

import { markCode } from '../../model/codes.ts';
import { TraceFormatError } from '../../model/errors.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import { type FieldsOf, type ObservationKind, observationTypes } from '../../model/facts/observations.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { isOfPlatform, maskDescribedError, maskErrorMessage, maskQuotedInput } from '../../model/texts/errorMessages.ts';
import { activityOutcomes, isAlarm } from '../../model/vocabulary.ts';
import { op } from '../../model/wire/opcodes.ts';
import { ignoredRecords, RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';

const textPosition = observationTypes.error.fields.names.indexOf('text');
const storedIds = { site: (id: number) => id, promise: (id: number) => id };

/** Returns a function that rewrites the fields of each observation `error` in the first of these consecutive frames. */
export function createErrorRewriter(frames: readonly Frame[]): (fields: readonly StoredValue[]) => readonly StoredValue[] {
  let unhandled: ReadonlySet<number> | undefined;
  return (fields) => {
    const { error, className, errorCode, text } = decode('error', fields);
    if (text === '') return fields;
    unhandled ??= findUnhandled(frames);
    const author = isOfPlatform(className, errorCode) ? 'platform' : 'program';
    return fields.with(textPosition, unhandled.has(error) ? maskErrorMessage({ text, author }) : '');
  };
}

/** Masks the message of an uncaught error or of a failed test. */
export function maskFailure(text: string, opcode: number, markKind: number): string {
  if (opcode === op.activityEnd) return maskQuotedInput({ text, author: 'program' });
  return opcode === op.mark && isAlarm(markKind) ? maskDescribedError(text) : text;
}

/** The ids of the errors that may be the reason for a failure. */
function findUnhandled(frames: readonly Frame[]): ReadonlySet<number> {
  const escaped = new Set<number>();
  const unhandled = new Set<number>();
  const fail = (): void => {
    for (const error of escaped) unhandled.add(error);
    escaped.clear();
  };
  const records: Records = {
    ...ignoredRecords,
    observation(_time, kind, _site, fields) {
      if (kind === observationTypes.handlerFailed.code) unhandled.add(decode('handlerFailed', fields).error);
      if (kind !== observationTypes.errorStep.code) return;
      const { error, step } = decode('errorStep', fields);
      if (step === 'caught') escaped.delete(error);
      else if (step !== 'called') escaped.add(error);
    },
    activityEnd(_time, _id, _kind, _name, _site, outcome) {
      if (activityOutcomes[outcome] !== 'succeeded') fail();
    },
    mark(_time, kind) {
      if (kind === markCode.uncaughtException || kind === markCode.unhandledRejection) fail();
    },
  };
  try {
    for (const { payload } of frames) new RecordReader().read(payload, records);
  } catch (error) {
    // The reader of the trace reports the damage.
    if (!(error instanceof TraceFormatError)) throw error;
  }
  return unhandled;
}

function decode<Kind extends ObservationKind>(kind: Kind, fields: readonly StoredValue[]): FieldsOf<Kind> {
  return observationTypes[kind].fields.decode(fields, storedIds, {}) as FieldsOf<Kind>;
}
