// Applies the rules for the messages of errors to a run whose tracer wrote every message.
//
// Such a run has a message in each observation `error`. The steps of the error follow it closely, so its frame and the next one show
// whether it can belong to a failure. Such a message is masked, and any other one is left out.

import { markCode, ownerCodes } from '../../model/codes.ts';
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

/** The ids of the errors that may be the reason for a failure, or that a failed activity had while no other one was open. */
function findUnhandled(frames: readonly Frame[]): ReadonlySet<number> {
  const escaped = new Set<number>();
  const unhandled = new Set<number>();
  /** By open activity. */
  const ownErrors = new Map<number, Set<number>>();
  const start = (_time: number, id: number, kind: number): void => {
    if (ownerCodes.has(kind)) ownErrors.set(id, new Set());
  };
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
      if (ownErrors.size === 1) for (const errors of ownErrors.values()) errors.add(error);
      if (step === 'caught') escaped.delete(error);
      else if (step !== 'called') escaped.add(error);
    },
    activityStart: start,
    lateActivityStart: start,
    activityEnd(_time, id, kind, _name, _site, code) {
      const outcome = activityOutcomes[code];
      if (outcome === 'failed') for (const error of ownErrors.get(id) ?? []) unhandled.add(error);
      if (outcome !== 'succeeded' && ownerCodes.has(kind)) fail();
      ownErrors.delete(id);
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
