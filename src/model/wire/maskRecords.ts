// Decides how each text of a record is masked. The writer of records and the readers of older traces share these rules.

import { attempt } from '../attempt.ts';
import { type ObservationKind, observationKinds, observationTypes } from '../facts/observations.ts';
import type { TextKind } from '../texts/secrets.ts';
import { codeOf, markKinds } from '../vocabulary.ts';
import { op } from './opcodes.ts';

export type Mask = (text: string, kind: TextKind) => string;

/** The tracer makes these texts, and readers parse them. */
const structuralRecords: ReadonlySet<number> = new Set([op.sampler, op.samplerEnd, op.shared, op.traceId, op.processExited]);
/** The same for observations. A value is masked before its preview is cut, and a spot has only names from the source. */
const structuralObservations: readonly ObservationKind[] = [
  'value',
  'spot',
  'valueFile',
  'cpuSamples',
  'tracerVersion',
  'linePiped',
  'outputTags',
];
const fileMarks: ReadonlySet<number> = new Set((['fs.watch', 'fs.write', 'fs.read'] as const).map((kind) => codeOf(markKinds, kind)));
const freeRecords: ReadonlySet<number> = new Set([op.mark, op.span, op.http, op.activityStart, op.lateActivityStart, op.activityEnd]);
/** The key of a Unix socket has its path. */
const endpointRecords: ReadonlySet<number> = new Set([op.endpoint, op.endpointKey, op.endpointSnapshot]);
const freeFields: readonly string[] = ['text', 'error', 'detail', 'route', 'values'];
const codeFields: readonly string[] = ['file', 'userFile', 'packageFolder', 'packageName', 'include'];
const codeObservations: readonly ObservationKind[] = ['userFile', 'moduleRead', 'pathIncluded', 'testFile', 'loading'];
/** By the code of an observation and the position of a field. Filled on first use. */
const fieldKinds: (readonly TextKind[] | null | undefined)[] = [];

/** `markKind`: only for a mark. */
export function maskRecordText(mask: Mask, opcode: number, text: string, markKind = -1): string {
  if (freeRecords.has(opcode)) return mask(text, opcode === op.mark && fileMarks.has(markKind) ? 'file' : 'text');
  if (structuralRecords.has(opcode)) return text;
  if (endpointRecords.has(opcode)) return mask(text, 'file');
  if (opcode === op.string) return maskAfterFirstWord(mask, text);
  if (opcode === op.thread) return maskKeepingJson(mask, text, 'code');
  return mask(text, opcode === op.sourceFile ? 'code' : 'name');
}

/** `position`: of the field in an observation whose kind has this code. */
export function maskField(mask: Mask, code: number, position: number, text: string): string {
  if (fieldKinds[code] === undefined) fieldKinds[code] = findFieldKinds(observationKinds[code]);
  const kinds = fieldKinds[code];
  return kinds === null || text === '' ? text : maskKeepingJson(mask, text, kinds[position] ?? 'name');
}

function findFieldKinds(observation: ObservationKind | undefined): readonly TextKind[] | null {
  if (observation === undefined) return [];
  if (structuralObservations.includes(observation)) return null;
  return observationTypes[observation].fields.names.map((field) => {
    if (codeObservations.includes(observation) || codeFields.includes(field)) return 'code';
    if (observation === 'fileOpened' || field === 'address') return 'file';
    return freeFields.includes(field) ? 'text' : 'name';
  });
}

/** Readers need the first word of a name such as `Timeout` or `postgres SELECT orders`, also if it is a password. */
function maskAfterFirstWord(mask: Mask, name: string): string {
  const masked = mask(name, 'name');
  const space = name.indexOf(' ');
  if (masked === name || space < 0) return masked === name ? name : mask(name, 'code');
  const word = name.slice(0, space);
  const keepsWord = mask(word, 'code') === word && !masked.startsWith(word);
  return keepsWord ? word + mask(name.slice(space), 'name') : masked;
}

/** Of JSON, only the strings are masked, so that it stays valid if a number is a password too. */
function maskKeepingJson(mask: Mask, text: string, kind: TextKind): string {
  const masked = mask(text, kind);
  if (masked === text || !'{['.includes(text[0]!)) return masked;
  const maskString = (_key: string, value: unknown): unknown => (typeof value === 'string' ? mask(value, kind) : value);
  return attempt(() => JSON.stringify(JSON.parse(text, maskString))) ?? masked;
}
