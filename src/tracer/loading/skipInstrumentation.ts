// Disables instrumentation where the program could see it: while code coverage is collected, and if probes can't be hidden.

import { observe } from '../base/patch.ts';
import { isStartedWith } from '../base/startOptions.ts';
import type { LoadTriggers } from './loadTriggers.ts';
import type { Transform } from './transformCache.ts';

/** Returns the sentence for the report if files must run without probes now. */
export type FindObstacle = () => string | undefined;

/** C++ code writes coverage reports after the last JavaScript has run, so the tracer can't correct their positions and branches. */
const coverageNote = 'Functions are not recorded while code coverage is collected, because probes would change its results.';
export const visibleProbesNote: string = 'Functions are not recorded, because their probes could not be hidden from the program.';

/**
 * Test runners start V8's coverage through the inspector.
 * @param noteCoverage - called once, when coverage first is the obstacle
 */
export function watchCoverage(triggers: LoadTriggers, noteCoverage: () => void): FindObstacle {
  let isCollected = Boolean(process.env['NODE_V8_COVERAGE']) || isStartedWith('--experimental-test-coverage');
  triggers.add('functions', /^node:inspector/, () => {
    observe('functions', process.getBuiltinModule('node:inspector').Session.prototype, 'post', {
      before(_session, args) {
        isCollected ||= args[0] === 'Profiler.startPreciseCoverage';
      },
    });
  });
  let isNoted = false;
  return () => {
    if (!isCollected) return undefined;
    if (!isNoted) noteCoverage();
    isNoted = true;
    return coverageNote;
  };
}

/**
 * Returns `transform`, but without edits while there is an obstacle.
 * @param note - called once, for the first file that is not instrumented
 */
export function skipInstrumentation(transform: Transform, findObstacle: FindObstacle, note: (text: string) => void): Transform {
  let isNoted = false;
  return (request) => {
    const transformed = transform(request);
    const obstacle = findObstacle();
    if (transformed === null || transformed.edits.length === 0 || obstacle === undefined) return transformed;
    if (!isNoted) note(obstacle);
    isNoted = true;
    return { ...transformed, sites: [], edits: [] };
  };
}
