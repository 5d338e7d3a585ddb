// Applies the rules for the messages of errors to a run whose tracer wrote every message.
//
// Such a run has a message in each observation `error`. The steps of the error follow it closely, so its frame and the next one show
// whether it can belong to a failure. Such a message is masked, and any other one is left out. It also loses the input
// that it repeats from an error in its frame or the previous one.

import { markCode, ownerCodes } from '../../model/codes.ts';
import { TraceFormatError } from '../../model/errors.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import { type FieldsOf, type ObservationKind, observationTypes } from '../../model/facts/observations.ts';
import type { Frame } from '../../model/stored/segment.ts';
import {
  type Author,
  type ErrorMessage,
  isOfPlatform,
  maskDescribedError,
  maskErrorMessage,
  maskQuotedInput,
  mayQuoteInput,
} from '../../model/texts/errorMessages.ts';
import { activityOutcomes, isAlarm } from '../../model/vocabulary.ts';
import { op, recordLayouts } from '../../model/wire/opcodes.ts';
import { ignoredRecords, RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';
import type { TextRewriter } from './rewriteTexts.ts';

const textPosition = observationTypes.error.fields.names.indexOf('text');
const namePosition = recordLayouts.activityEnd.fields.indexOf('text');
/** Bounds the work for each message. */
const maxEarlier = 32;
const storedIds = { site: (id: number) => id, promise: (id: number) => id };

/** An error of the platform, or a command that has failed. */
interface Quoting extends ErrorMessage {
  readonly error: number;
  readonly isAssertion: boolean;
}

/** Rewrites the messages in the frame at this position. Its neighbors are read only if it has one. */
export function createMessageRewriter(frames: readonly Frame[], at: number): Pick<TextRewriter, 'maskError' | 'maskRecord'> {
  let unhandled: ReadonlySet<number> | undefined;
  let quoting: readonly Quoting[] | undefined;
  const findEarlier = (isWanted: (each: Quoting) => boolean): readonly ErrorMessage[] => {
    quoting ??= findQuoting(frames.slice(Math.max(0, at - 1), at + 1));
    return quoting.filter(isWanted).slice(-maxEarlier);
  };
  return {
    maskError(fields) {
      const { error, className, errorCode, text } = decode('error', fields);
      if (text === '') return fields;
      unhandled ??= findUnhandled(frames.slice(at, at + 2));
      if (!unhandled.has(error)) return fields.with(textPosition, '');
      const earlier = findEarlier((each) => each.error <= error);
      return fields.with(textPosition, maskErrorMessage({ text, author: authorOf(className, errorCode), earlier }));
    },
    maskRecord(text, opcode, markKind, field) {
      if (opcode === op.mark && isAlarm(markKind)) return maskDescribedError(text, { author: 'unknown', earlier: findEarlier(() => true) });
      if (opcode !== op.activityEnd || text === '') return text;
      // The detail can be the assertion of a test, whose values stay.
      const earlier = field > namePosition ? findEarlier(({ isAssertion }) => !isAssertion) : [];
      return maskQuotedInput({ text, author: 'program', earlier });
    },
  };
}

function authorOf(className: string, errorCode: string): Author {
  return isOfPlatform(className, errorCode) ? 'platform' : 'unknown';
}

/** The errors whose input a later message may repeat, each text once. */
function findQuoting(frames: readonly Frame[]): readonly Quoting[] {
  const found = new Map<string, Quoting>();
  readFrames(frames, {
    ...ignoredRecords,
    observation(_time, kind, _site, fields) {
      if (kind !== observationTypes.error.code) return;
      const { error, className, errorCode, text } = decode('error', fields);
      const message = { text, author: authorOf(className, errorCode), error, isAssertion: errorCode === 'ERR_ASSERTION' };
      if (mayQuoteInput(message) && !found.has(text)) found.set(text, message);
    },
  });
  return [...found.values()];
}

/** The ids of the errors that may be the reason for a failure, or that a failed activity had while no other one was open. */
function findUnhandled(frames: readonly Frame[]): ReadonlySet<number> {
  const escaped = new Set<number>();
  const unhandled = new Set<number>();
  /** The errors of each open activity. */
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
  readFrames(frames, records);
  return unhandled;
}

function readFrames(frames: readonly Frame[], records: Records): void {
  try {
    for (const { payload } of frames) new RecordReader().read(payload, records);
  } catch (error) {
    // The reader of the trace reports the damage.
    if (!(error instanceof TraceFormatError)) throw error;
  }
}

function decode<Kind extends ObservationKind>(kind: Kind, fields: readonly StoredValue[]): FieldsOf<Kind> {
  return observationTypes[kind].fields.decode(fields, storedIds, {}) as FieldsOf<Kind>;
}
