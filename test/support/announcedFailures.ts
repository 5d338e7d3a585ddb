// Compares the findings of `request-failed` with the comments of a program: `// /path: TEXT`, `// /path: unknown` or `// /path: none`.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { translateText } from '../../src/text/translate.ts';

/** Two lists that are equal if each route has its error at its line. A message is cut to the length of its announcement. */
export function compareFailures(trace: Trace, files: readonly string[]): { found: string[]; announced: string[] } {
  const routes = files.flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .flatMap((text, at) => {
        const [, path, error] = /\/\/ (\/[\w/]+): (.*)/.exec(text) ?? [];
        return path === undefined || error === 'none' ? [] : [{ path, error, place: `${basename(file)}:${at + 1}` }];
      }),
  );
  const found = collectFindings(trace)
    .filter(({ rule }) => rule === 'request-failed')
    .map(({ name, message, location }) => {
      const path = name.slice('GET '.length);
      const [, error] = /responded with \d+: (.*)/.exec(translateText(message)) ?? [];
      const length = routes.find((route) => route.path === path)?.error.length;
      return error === undefined ? `${path} unknown` : `${path} ${basename(location.file)}:${location.line} ${error.slice(0, length)}`;
    });
  const announced = routes.map(({ path, error, place }) => (error === 'unknown' ? `${path} unknown` : `${path} ${place} ${error}`));
  return { found: found.sort(), announced: announced.sort() };
}
