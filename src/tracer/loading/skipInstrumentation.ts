// Disables instrumentation while code coverage is collected.

import { observe } from '../base/patch.ts';
import { isStartedWith } from '../base/startOptions.ts';
import type { LoadTriggers } from './loadTriggers.ts';
import type { Transform } from './resultCache.ts';

/** Returns a function that reports whether V8 collects coverage. Test runners start that through the inspector. */
export function watchCoverage(triggers: LoadTriggers): () => boolean {
  let isCollected = Boolean(process.env['NODE_V8_COVERAGE']) || isStartedWith('--experimental-test-coverage');
  triggers.add('functions', /^node:inspector/, () => {
    observe('functions', process.getBuiltinModule('node:inspector').Session.prototype, 'post', {
      before(_session, args) {
        isCollected ||= args[0] === 'Profiler.startPreciseCoverage';
      },
    });
  });
  return () => isCollected;
}

/**
 * Returns `transform`, but without edits if coverage is collected. Coverage reports contain positions and branches of the running
 * source. The tracer can't correct them, because C++ code writes them after the last JavaScript has run.
 * @param note - called once, for the first file that is not instrumented
 */
export function skipInstrumentation(transform: Transform, isCoverageCollected: () => boolean, note: (text: string) => void): Transform {
  let isNoted = false;
  return (request) => {
    const transformed = transform(request);
    if (transformed === null || transformed.edits.length === 0 || !isCoverageCollected()) return transformed;
    if (!isNoted) note('Functions are not recorded while code coverage is collected, because probes would change its results.');
    isNoted = true;
    return { ...transformed, sites: [], edits: [] };
  };
}
