// The list of the formats that can be imported.

import { type ImportFormat, importLabels } from '../model/stored/imported.ts';

/** The values of `--format`. */
export type FileFormat = ImportFormat | 'jaeger' | 'zipkin';
export const fileFormatLabels: Readonly<Record<FileFormat, string>> = { ...importLabels, jaeger: 'Jaeger JSON', zipkin: 'Zipkin JSON' };
export const fileFormats = Object.keys(fileFormatLabels) as readonly FileFormat[];

/** The format that the manifest names. The spans of Jaeger and Zipkin are converted into those of OTLP. */
export function storedFormatOf(format: FileFormat): ImportFormat {
  return format === 'jaeger' || format === 'zipkin' ? 'otlp' : format;
}
