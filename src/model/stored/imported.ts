// What a manifest says about a trace that was converted from the file of another tool.

import type { Fields } from '../olderLayouts/converter.ts';
import { asText, asTexts, fail } from './manifestFields.ts';

/** The formats that a manifest can name. A further one would change its layout. */
const importLabels = { shiviz: 'ShiViz', otlp: 'OTLP', chrome: 'Chrome JSON' } as const;
type ImportFormat = keyof typeof importLabels;
const importFormats = Object.keys(importLabels) as readonly ImportFormat[];

/** The spans of these formats are stored as those of OTLP, and the first note says so. */
const convertedLabels = { jaeger: 'Jaeger JSON', zipkin: 'Zipkin JSON' } as const;
type ConvertedFormat = keyof typeof convertedLabels;
export type FileFormat = ImportFormat | ConvertedFormat;
export const fileFormatLabels: Readonly<Record<FileFormat, string>> = { ...importLabels, ...convertedLabels };

export interface ImportOrigin {
  readonly format: ImportFormat;
  /** Without its folder. */
  readonly file: string;
  /** What was guessed or left out, one sentence each. */
  readonly notes: readonly string[];
}

/** @throws TraceFormatError TRACE_DAMAGED if a field is missing or invalid */
export function parseOrigin(fields: Fields): ImportOrigin {
  const format =
    importFormats.find((known) => known === fields.format) ?? fail('format', `one of ${importFormats.join(', ')}`, fields.format);
  return { format, file: asText(fields, 'file'), notes: asTexts(fields, 'notes').slice(0, 20) };
}

export function originOf(format: FileFormat, file: string, notes: readonly string[]): ImportOrigin {
  const isConverted = format === 'jaeger' || format === 'zipkin';
  return isConverted ? { format: 'otlp', file, notes: [conversionNote(format), ...notes] } : { format, file, notes };
}

/** The reverse of {@link originOf}: the format of the file itself. */
export function sourceOf({ format, file, notes }: ImportOrigin): Omit<ImportOrigin, 'format'> & { readonly format: FileFormat } {
  const converted = (Object.keys(convertedLabels) as readonly ConvertedFormat[]).find((each) => notes[0] === conversionNote(each));
  return converted === undefined ? { format, file, notes } : { format: converted, file, notes: notes.slice(1) };
}

/** The sentences for the gaps of the trace. */
export function describeOrigin(origin: ImportOrigin): readonly string[] {
  const { format, file, notes } = sourceOf(origin);
  return [`Imported from ${file} (${fileFormatLabels[format]}). It has no tasks or waits, so no rule was checked.`, ...notes];
}

/** Traces contain this sentence, so it must not change. */
function conversionNote(format: ConvertedFormat): string {
  return `The spans were converted to OTLP from ${convertedLabels[format]}.`;
}
