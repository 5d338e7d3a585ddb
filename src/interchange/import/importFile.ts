// Detects the format of another tool's file, and converts it into a recorded run.

import { formatVersion } from '../../model/stored/container.ts';
import type { ImportFormat } from '../../model/stored/imported.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { maxLoadedRecords } from '../../model/trace/excerpt.ts';
import { checkCount, ImportError } from './importError.ts';
import { readChrome } from './readChrome.ts';
import { readOtlp } from './readOtlp.ts';
import { readShiviz } from './readShiviz.ts';
import type { ShivizOptions } from './shivizParser.ts';
import type { Imported } from './threadWriter.ts';

export interface ImportOptions extends ShivizOptions {
  readonly runId: string;
  /** Without its folder. */
  readonly file: string;
  /** The start of the run if the file has no dates. */
  readonly modifiedMs: number;
  readonly format?: ImportFormat | undefined;
}

export interface ImportResult extends Pick<Imported, 'events' | 'messages'> {
  readonly run: RecordedRun;
}

/** `content`: a text with `\n` as its line break, or bytes that are no text. @throws ImportError */
export function importContent(content: string | Uint8Array, options: ImportOptions): ImportResult {
  const { runId, file, modifiedMs } = options;
  const format = options.format ?? detectFormat(content, options);
  const { threads, notes, startedMs = modifiedMs, events, messages } = read(format, content, options);
  // An imported run has no sections, so it is always loaded as a whole.
  checkCount(countRecords({ threads }), maxLoadedRecords, 'records');
  const manifest = {
    version: formatVersion,
    runId,
    startedAt: new Date(startedMs).toISOString(),
    origin: '0',
    command: [file],
    cwd: '',
    level: 'full',
    machine: { hostname: file, platform: '', architecture: '', cpuModel: '', cpus: 0, memoryBytes: 0 },
    imported: { format, file, notes },
  } as const;
  return { run: { manifest, threads, damage: null }, events, messages };
}

function read(format: ImportFormat, content: string | Uint8Array, options: ImportOptions): Imported {
  if (format === 'otlp') return readOtlp(content, options.runId);
  if (typeof content !== 'string') throw new ImportError('', 'a text', 'binary data');
  return format === 'chrome' ? readChrome(content, options.runId) : readShiviz(content, options.runId, options);
}

function detectFormat(content: string | Uint8Array, { parser, delimiter }: ShivizOptions): ImportFormat {
  if (parser !== undefined || delimiter !== undefined) return 'shiviz';
  if (typeof content !== 'string') return 'otlp';
  // The text of a logged event can contain any of these names, but such a log does not start like JSON.
  const startsLikeJson = /^\s*(?:\{\s*"|\[\s*[{\]])/.test(content);
  const name = (startsLikeJson ? /"(resource_?[Ss]pans|batches|traceEvents|ph)"\s*:/ : /^\{"(resourceSpans|traceEvents)":/m).exec(
    content,
  )?.[1];
  if (name === undefined || (!startsLikeJson && /^\S+ \{".*\d\} *$/m.test(content.slice(0, 1 << 16)))) return 'shiviz';
  return name === 'traceEvents' || name === 'ph' ? 'chrome' : 'otlp';
}
