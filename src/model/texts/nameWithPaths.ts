// Names a route whose counts include requests that are named after their path.

import { type TranslatableText, translatableText } from './translatableText.ts';

/** A trace can't tell such a path from a route of its own that always fails, so each count of a route names the paths in it. */
export function nameWithPaths(route: string, paths: readonly string[]): TranslatableText {
  if (paths.length === 1) return translatableText('{0} (counted with {1})', route, paths[0]!);
  return translatableText('{0} (counted with {1} and others)', route, paths[0]!);
}
