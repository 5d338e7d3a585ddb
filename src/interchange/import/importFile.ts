// Converts the file of another tool into a recorded run.

import { formatVersion } from '../../model/stored/container.ts';
import { type FileFormat, originOf } from '../../model/stored/imported.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { maxLoadedRecords } from '../../model/trace/excerpt.ts';
import { detectFormat, refuseUnknownJson } from './detectFormat.ts';
import { checkCount, ImportError } from './importError.ts';
import { readChrome } from './readChrome.ts';
import { readJaeger } from './readJaeger.ts';
import { readOtlp } from './readOtlp.ts';
import { readShiviz } from './readShiviz.ts';
import { readZipkin } from './readZipkin.ts';
import type { ShivizOptions } from './shivizParser.ts';
import type { Imported } from './threadWriter.ts';

export interface ImportOptions extends ShivizOptions {
  readonly runId: string;
  /** Without its folder. */
  readonly file: string;
  /** The start of the run if the file has no dates. */
  readonly modifiedMs: number;
  readonly format?: FileFormat | undefined;
}

/** `content`: a text with `\n` as its line break, or bytes that are no text. @throws ImportError */
export function importContent(content: string | Uint8Array, options: ImportOptions): RecordedRun {
  const { runId, file, modifiedMs } = options;
  const { format, threads, notes, startedMs = modifiedMs } = read(content, options);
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
    imported: originOf(format, file, notes),
  } as const;
  return { manifest, threads, damage: null };
}

function chooseFormat(content: string | Uint8Array, { format, parser, delimiter }: ImportOptions): FileFormat | undefined {
  return format ?? ((parser ?? delimiter) !== undefined ? 'shiviz' : typeof content === 'string' ? undefined : 'otlp');
}

const textReaders = { chrome: readChrome, jaeger: readJaeger, zipkin: readZipkin, shiviz: readShiviz } as const;

function read(content: string | Uint8Array, options: ImportOptions): Imported & { readonly format: FileFormat } {
  const chosen = chooseFormat(content, options);
  if (chosen === 'otlp') return { format: chosen, ...readOtlp(content, options.runId) };
  if (typeof content !== 'string') throw new ImportError('', 'a text', 'binary data');
  const format = chosen ?? detectFormat(content);
  try {
    return { format, ...(format === 'otlp' ? readOtlp : textReaders[format])(content, options.runId, options) };
  } catch (error) {
    // A log is what remains if no other format fits.
    const isGuess = chosen === undefined && format === 'shiviz' && error instanceof ImportError;
    throw (isGuess && refuseUnknownJson(content)) || error;
  }
}
