// What a manifest says about a trace that was converted from the file of another tool.

import type { Fields } from '../olderLayouts/converter.ts';
import { asText, asTexts, fail } from './manifestFields.ts';

/** The formats that a manifest can name. A further one would change its layout. */
export const importLabels = { shiviz: 'ShiViz', otlp: 'OTLP', chrome: 'Chrome JSON' } as const;
export type ImportFormat = keyof typeof importLabels;
const importFormats = Object.keys(importLabels) as readonly ImportFormat[];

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

/** The sentences for the gaps of the trace. */
export function describeOrigin({ format, file, notes }: ImportOrigin): readonly string[] {
  return [`Imported from ${file} (${importLabels[format]}). It has no tasks or waits, so no rule was checked.`, ...notes];
}
