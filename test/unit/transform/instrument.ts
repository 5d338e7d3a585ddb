// The output of the transform in forms that are easy to compare.

import { siteKinds } from '../../../src/model/facts/sites.ts';
import type { TransformRequest } from '../../../src/model/source/edits.ts';
import { applyEdits, type Instrumentation } from '../../../src/model/source/edits.ts';
import { transform } from '../../../src/transform/transform.ts';

type Options = Partial<Omit<TransformRequest, 'source'>>;

const defaults = { fileName: 'program.ts', format: 'module', typescript: true } as const;

export function transformed(source: string, options: Options = {}): Instrumentation | null {
  return transform({ ...defaults, source, ...options });
}

/** The instrumented source, with sites numbered from 1. */
export function instrument(source: string, options: Options = {}): string {
  const result = transformed(source, options);
  return result === null ? source : applyEdits(source, result.edits, 1);
}

/** The sites, each as `line:column kind name`. */
export function sitesOf(source: string, options: Options = {}): readonly string[] {
  const sites = transformed(source, options)?.sites ?? [];
  return sites.map(({ kind, name, line, column }) => `${line}:${column} ${siteKinds[kind]} ${name}`);
}
