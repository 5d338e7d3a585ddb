// Checks that the transformer copes with a source: it does not throw, none of its analyses fails, and the result parses.

import { compileFunction } from 'node:vm';
import { applyEdits, type TransformRequest } from '../../src/model/source/edits.ts';
import { parse } from '../../src/transform/parse.ts';
import { transform } from '../../src/transform/transform.ts';

/** Null if all is well, or if the source itself does not parse. V8 judges the result if it accepts the source as CommonJS. */
export function findTransformProblem(request: TransformRequest): string | null {
  const { source, fileName, format } = request;
  const byBabel = (text: string): unknown => parse(text, fileName, format);
  const problem = errorOf(() => {
    const result = transform(request);
    if (result === null) return;
    const failure = result.skipped?.find(({ reason }) => reason.startsWith('an analysis'));
    if (failure !== undefined) throw new Error(`${failure.name}: ${failure.reason}`);
    const check = errorOf(() => compileFunction(source)) === null ? compileFunction : byBabel;
    check(applyEdits(source, result.edits, 1));
  });
  return problem !== null && errorOf(() => byBabel(source)) === null ? problem : null;
}

function errorOf(action: () => unknown): string | null {
  try {
    action();
    return null;
  } catch (error) {
    return String(error);
  }
}
