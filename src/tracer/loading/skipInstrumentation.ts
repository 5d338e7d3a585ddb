// Disables instrumentation while code coverage is collected.

import { isStartedWith } from '../startOptions.ts';
import type { Transform } from './editCache.ts';

/**
 * Returns `transform`, but without edits if coverage is collected. Coverage reports contain positions and branches of the running
 * source. The tracer can't correct them, because C++ code writes them after the last JavaScript has run.
 * @param note - called once, for the first file that is not instrumented
 */
export function skipInstrumentation(transform: Transform, note: (text: string) => void): Transform {
  if (!process.env['NODE_V8_COVERAGE'] && !isStartedWith('--experimental-test-coverage')) return transform;
  let isNoted = false;
  return (request) => {
    const transformed = transform(request);
    if (transformed === null || transformed.edits.length === 0) return transformed;
    if (!isNoted) note('Functions are not recorded while code coverage is collected, because probes would change its results.');
    isNoted = true;
    return { ...transformed, sites: [], edits: [] };
  };
}
