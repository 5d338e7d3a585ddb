// Records the version of the tracer, which code counts as the user's, and whether any of it was instrumented.

import { isInPackage } from '../../../model/userCode.ts';
import { watchPartlyRecorded } from '../../loading/deepPackages.ts';
import type { Feature } from '../../sources/feature.ts';

/** scripts/build.mjs replaces this name by the version in package.json. */
declare const packageVersion: string;

export const runFacts: Feature = {
  name: 'the facts of the run',
  level: 'watch',
  start({ recorder, contract: { includedPaths = [], recordsNames, isDeep }, isAttached }) {
    if (isDeep) watchPartlyRecorded((name) => recorder.observe('packagePartlyRecorded', 0, { name }));
    let hasInstrumented: boolean | undefined;
    let files = 0;
    const record = (): void => {
      recorder.observe('tracerVersion', 0, { version: packageVersion });
      if (isDeep) recorder.observe('packagesRecorded', 0, {});
      for (let at = 0; at < includedPaths.length; at++) recorder.observe('pathIncluded', 0, { path: includedPaths[at]! });
    };
    record();
    return {
      checkpoint: record,
      userSourceLoaded(_source, path) {
        if (recordsNames && !isInPackage(path) && files++ === 0)
          recorder.observe('userFile', 0, { path: recorder.recordedPath(path) }, true);
      },
      // A file that needs no probes counts as instrumented. Those that an attached process has loaded before are unknown.
      fileLoaded(isInstrumented) {
        if (isAttached || hasInstrumented === true || hasInstrumented === isInstrumented) return;
        hasInstrumented = isInstrumented;
        recorder.observe('fileLoaded', 0, { isInstrumented });
      },
    };
  },
};
