// Masks each secret of `--variables` in all records of a run: also in earlier ones, and in those of other threads.

import { lstatSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parseSegmentFileName } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { codeIn, type StoredValue } from '../../model/facts/fields.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import { valueShapes } from '../../model/facts/spots.ts';
import type { RecordedRun, RecordedThread } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { fingerprintFileName } from '../../model/texts/fingerprints.ts';
import { mask } from '../../model/texts/secrets.ts';
import { op } from '../../model/wire/opcodes.ts';
import { openSource } from '../files/fileBytes.ts';
import { rewriteTexts, type TextRewriter } from './rewriteTexts.ts';
import { RunSecrets } from './runSecrets.ts';

export interface RunInFolder extends RecordedRun {
  /** `firstFile`: the path of its oldest segment. */
  readonly threads: readonly (RecordedThread & { readonly firstFile: string })[];
  /** Whether its frames can differ from those in the segments. */
  readonly isMasked?: boolean;
}

/** Readers find code and samples by these texts. The password `postgres` must not hide the folder of that package. */
const structuralRecords: ReadonlySet<number> = new Set([op.sampler, op.sourceFile, op.shared]);
const structuralObservations: ReadonlySet<number> = new Set([observationTypes.spot.code, observationTypes.valueFile.code]);
const scriptName = /^[^=]*\.[cm]?[jt]sx?$/;

const primitiveShape = codeIn(valueShapes, 'primitive');
const maskedShape = codeIn(valueShapes, 'masked');
/** Above the identities that threads give to masked texts. */
const firstIdentity = 2 ** 29;
const maxFileBytes = 16 * 1024 * 1024;

/** The same run with the same number of records. Each frame is rewritten when it is read. @throws the Node.js system error */
export function maskRun(run: RunInFolder): RunInFolder {
  const secrets = new RunSecrets();
  for (const { firstFile } of run.threads) secrets.addThread(firstFile, readFingerprints(firstFile));
  if (secrets.isEmpty) return run;
  const identities = new Map<string, number>();
  const threads = run.threads.map((thread) => {
    const rewriter = createRewriter(secrets, thread.firstFile, identities);
    return { ...thread, frames: thread.frames.map((frame) => rewriteFrame(frame, rewriter)) };
  });
  const command = run.manifest.command.map((word) => (scriptName.test(word) ? word : secrets.mask(word)));
  return { ...run, manifest: { ...run.manifest, command }, threads, isMasked: true };
}

function readFingerprints(segment: string): string {
  const { pid, threadId } = parseSegmentFileName(basename(segment))!;
  const path = join(dirname(segment), fingerprintFileName(pid, threadId));
  if (!lstatSync(path, { throwIfNoEntry: false })?.isFile()) return '';
  const source = openSource(path);
  return new TextDecoder().decode(source.read(0, Math.min(source.size, maxFileBytes)));
}

function rewriteFrame(frame: Frame, rewriter: TextRewriter): Frame {
  return {
    records: frame.records,
    startNs: frame.startNs,
    ...(frame.payloadBytes !== undefined && { payloadBytes: frame.payloadBytes }),
    get payload() {
      return rewriteTexts(frame.payload, rewriter);
    },
  };
}

function createRewriter(secrets: RunSecrets, thread: string, identities: Map<string, number>): TextRewriter {
  const maskValue = (fields: readonly StoredValue[]): readonly StoredValue[] => {
    const [spot = 0, call = 0, shape, scope = 0, identity, preview] = fields;
    if (typeof preview !== 'string') return fields;
    const isText = shape === maskedShape || (shape === primitiveShape && preview.startsWith("'"));
    if (shape === primitiveShape && /^-?\d/.test(preview)) return fields;
    const masked = secrets.mask(secrets.renumber(preview, thread));
    if (masked === preview) return fields;
    if (!isText) return fields.with(5, masked);
    // The identity of a clear text is its hash, which would allow guessing it.
    const number = Number(/^'\*{3}(\d{1,8})'$/.exec(masked)?.[1]);
    const newIdentity = number || entryOf(identities, `${identity} ${preview}`, () => firstIdentity + identities.size);
    return [spot, call, maskedShape, scope, newIdentity, masked];
  };
  return {
    text(opcode, text) {
      if (opcode === op.thread) return maskThreadName(text, secrets);
      if (opcode === op.string) return maskAfterFirstWord(text, secrets);
      return structuralRecords.has(opcode) ? text : secrets.mask(text);
    },
    mayChangeKind: (code) => !structuralObservations.has(code),
    mayChangeText: (text) => text.includes(mask) || secrets.mask(text) !== text,
    observation(code, fields) {
      if (code === observationTypes.value.code) return maskValue(fields);
      return fields.map((field) => (typeof field === 'string' ? secrets.mask(field) : field));
    },
  };
}

/** Readers need the first word of a name such as `Timeout` or `postgres SELECT orders`. */
function maskAfterFirstWord(name: string, secrets: RunSecrets): string {
  const word = /^[a-z]{1,20}(?= |$)/i.exec(name)?.[0] ?? '';
  return word + secrets.mask(name.slice(word.length));
}

/** Of the header of a thread, only the name comes from the program. */
function maskThreadName(header: string, secrets: RunSecrets): string {
  return header.replaceAll(/(?<="name":")(?:[^"\\]|\\.)*/g, (name) => secrets.mask(name));
}
