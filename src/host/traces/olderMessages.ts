// Applies the rules for the messages of errors to a run of an earlier release.
//
// A trace has no code, so nothing tells which parts of its messages are literals. Each message therefore counts as a value, which exports
// leave out. The oldest tracers wrote the message of every error into its observation `error`. The steps of the error follow it closely,
// so its frame and the next one show whether it can belong to a failure. Such a message loses its quotes, and any other one is dropped.

import { markCode, ownerCodes } from '../../model/codes.ts';
import { TraceFormatError } from '../../model/errors.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import { type FieldsOf, type ObservationKind, observationTypes } from '../../model/facts/observations.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { maskErrorMessage, maskFailedCommand } from '../../model/texts/errorMessages.ts';
import { mask } from '../../model/texts/secrets.ts';
import { activityOutcomes, isAlarm } from '../../model/vocabulary.ts';
import { op } from '../../model/wire/opcodes.ts';
import { ignoredRecords, RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';
import type { TextRewriter } from './rewriteTexts.ts';

const textPosition = observationTypes.error.fields.names.indexOf('text');
const valuePosition = observationTypes.errorMessage.fields.names.indexOf('isValue');
const storedIds = { site: (id: number) => id, promise: (id: number) => id };

/** From the first quote to the last, because a value can contain quotes. The apostrophe of `doesn't` is none. */
const quotedText = /(["`]|(?<![a-z])')(?:[\s\S]*(?=\1)|[\s\S]*)/i;
const quotedName = /^.[A-Za-z_$#.-]{1,40}$/;

/** Rewrites the messages in the frame at this position. Its neighbor is read only if it has one. */
export function createMessageRewriter(frames: readonly Frame[], at: number): Pick<TextRewriter, 'maskObservation' | 'maskRecord'> {
  let unhandled: ReadonlySet<number> | undefined;
  const maskError = (fields: readonly StoredValue[]): readonly StoredValue[] => {
    const { error, className, text } = decode('error', fields);
    if (text === '') return fields;
    unhandled ??= findUnhandled(frames.slice(at, at + 2));
    return fields.with(textPosition, unhandled.has(error) ? maskQuotes(maskErrorMessage({ text }), className) : '');
  };
  return {
    maskObservation(code, fields) {
      if (code === observationTypes.error.code) return maskError(fields);
      return code === observationTypes.errorMessage.code ? asValue(fields) : fields;
    },
    maskRecord(text, opcode, markKind) {
      if (opcode === op.mark && isAlarm(markKind)) return maskErrorMessage({ text });
      return opcode === op.activityEnd ? maskFailedCommand({ text }) : text;
    },
  };
}

function maskQuotes(text: string, className: string): string {
  const isProperty = (quoted: string): boolean => className === 'TypeError' && quotedName.test(quoted);
  return text.replace(quotedText, (quoted, quote: string) => (isProperty(quoted) ? quoted : quote + mask));
}

/** A record leaves out its last fields if they are empty. */
function asValue(fields: readonly StoredValue[]): readonly StoredValue[] {
  const { text } = decode('errorMessage', fields);
  return text === '' ? fields : [...fields.slice(0, valuePosition), 1];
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
