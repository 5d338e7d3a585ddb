// Masks what the writer of a record could not: the secrets that a thread learned later or that only another thread knows, and all of an
// older run.

import { lstatSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { maskingEdition, parseSegmentFileName, type RunManifest } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { codeIn, type StoredValue } from '../../model/facts/fields.ts';
import { valueShapes } from '../../model/facts/spots.ts';
import type { RecordedRun, RecordedThread } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { maskErrorMessage } from '../../model/texts/errorMessages.ts';
import { fingerprintFileName, lateMark } from '../../model/texts/fingerprints.ts';
import { maskCommand, maskSecrets, type TextKind } from '../../model/texts/secrets.ts';
import { openSource } from '../files/fileBytes.ts';
import { createMessageRewriter } from './olderMessages.ts';
import { rewriteTexts, type TextRewriter } from './rewriteTexts.ts';
import { RunSecrets } from './runSecrets.ts';

export interface RunInFolder extends RecordedRun {
  /** `firstFile`: the path of its oldest segment. */
  readonly threads: readonly (RecordedThread & { readonly firstFile: string })[];
  /** Whether its frames can differ from those in the segments. */
  readonly isRewritten?: boolean;
  /** Masks the secrets that its threads have reported in another text. */
  readonly maskReported?: (text: string) => string;
}

const scriptName = /^[^=]*\.[cm]?[jt]sx?$/;

const primitiveShape = codeIn(valueShapes, 'primitive');
const maskedShape = codeIn(valueShapes, 'masked');
/** Above the identities that threads give to masked texts. */
const firstIdentity = 2 ** 29;
const maxFileBytes = 16 * 1024 * 1024;

/** The same run with the same number of records. Each frame is rewritten when it is read. @throws the Node.js system error */
export function maskRun(run: RunInFolder): RunInFolder {
  const secrets = new RunSecrets();
  const reports = run.threads.map(({ firstFile }) => readFingerprints(firstFile));
  for (const [at, { firstFile }] of run.threads.entries()) secrets.addThread(firstFile, reports[at]!);
  if (secrets.isEmpty) return run;
  const identities = new Map<string, number>();
  const reporters = reports.filter((report) => report !== '').length;
  const threads = run.threads.map((thread, at) => {
    const rewriter = createRewriter(secrets, thread.firstFile, identities);
    const unmaskedRecords = reporters === 1 ? countUnmaskedRecords(reports[at]!) : Infinity;
    return { ...thread, frames: rewriteFrames(thread.frames, rewriter, unmaskedRecords) };
  });
  const maskReported = (text: string): string => secrets.mask(text);
  const command = run.manifest.command.map((word) => (scriptName.test(word) ? word : maskReported(word)));
  return { ...run, manifest: { ...run.manifest, command }, threads, isRewritten: true, maskReported };
}

/** Applies today's rules to a run of a release that lacked some of them. The environment of that run is unknown. */
export function maskOlderRun<Run extends RecordedRun>(run: Run): Run {
  if ((run.manifest.masking ?? 0) >= maskingEdition) return run;
  const maskValue = (fields: readonly StoredValue[]): readonly StoredValue[] =>
    fields.map((field) => (typeof field === 'string' ? maskSecrets(field) : field));
  const maskFrame = (frame: Frame, at: number, frames: readonly Frame[]): Frame =>
    rewriteFrame(frame, { mask: maskSecrets, maskValue, ...createMessageRewriter(frames, at) });
  const threads = run.threads.map((thread) => ({ ...thread, frames: thread.frames.map(maskFrame) }));
  return {
    ...run,
    manifest: maskManifest(run.manifest),
    threads,
    get damage() {
      return run.damage;
    },
  };
}

function maskManifest(manifest: RunManifest): RunManifest {
  const { command, trigger } = manifest;
  return {
    ...manifest,
    command: maskCommand(command),
    ...(trigger && { trigger: { ...trigger, detail: maskErrorMessage({ text: trigger.detail }) } }),
  };
}

/** How many records a thread wrote before it knew all its secrets. Valid only if no other thread reported any. */
function countUnmaskedRecords(report: string): number {
  const lines = report.split('\n').slice(0, -1);
  const areAllLate = lines.length > 0 && lines.every((line) => line.startsWith(lateMark));
  return areAllLate ? Number.parseInt(lines.at(-1)!.slice(lateMark.length), 10) : Infinity;
}

function readFingerprints(segment: string): string {
  const { pid, threadId } = parseSegmentFileName(basename(segment))!;
  const path = join(dirname(segment), fingerprintFileName(pid, threadId));
  if (!lstatSync(path, { throwIfNoEntry: false })?.isFile()) return '';
  const source = openSource(path);
  return new TextDecoder().decode(source.read(0, Math.min(source.size, maxFileBytes)));
}

/** Only the frames with one of the first `maxRecords` records. */
function rewriteFrames(frames: readonly Frame[], rewriter: TextRewriter, maxRecords = Infinity): readonly Frame[] {
  let records = 0;
  return frames.map((frame) => {
    const isMasked = records > maxRecords;
    records += frame.records;
    return isMasked ? frame : rewriteFrame(frame, rewriter);
  });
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
  // Readers find code by its texts. The password `postgres` must not hide the folder of that package.
  const mask = (text: string, kind: TextKind): string => (kind === 'code' ? secrets.maskUnlessWord(text) : secrets.mask(text));
  return { mask, maskValue };
}
