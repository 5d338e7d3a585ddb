// Writes the messages of errors when an activity or the thread fails.

import { servedCodes } from '../../../model/codes.ts';
import { isStop } from '../../../model/contract/launch.ts';
import { type ActivityOutcome, spanKinds } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import type { Activity } from '../../recording/activity.ts';
import type { Feature } from '../../sources/feature.ts';
import { currentActivity } from '../../tasks/currentActivity.ts';
import { errorRecorderOf } from './errorRecorder.ts';
import { messageWriterOf } from './messageWriter.ts';

const name = 'the messages of errors';

export const failedOwners: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    const { recorder } = tracer;
    const errors = errorRecorderOf(tracer);
    const { held } = errors;
    const writer = messageWriterOf(tracer);

    const failTest = (activity: number): void => {
      held.writeAllSince(activity);
      // A runner kills its worker after the last test.
      writer.finish();
    };
    const endActivity = ({ id, kind: code }: Activity, outcome: ActivityOutcome): void => {
      const kind = spanKinds[code]!;
      const hasFailed = outcome === 'failed' || outcome === 'retried';
      if (kind === 'test' && hasFailed) failTest(id);
      else if (kind === 'request' && outcome === 'unfinished') held.writeUncaught(id);
      else if (servedCodes.has(code) && hasFailed) held.writeOwn(id);
    };
    const leaveUncaught = (error: unknown): void => {
      errors.writeIfKnown(error);
      if (currentActivity.contextId > 0) held.writeOwn(currentActivity.contextId);
    };

    recorder.beforeFailure = (activity, outcome) => guarded(name, endActivity, activity, outcome);
    return {
      uncaughtException: leaveUncaught,
      unhandledRejection: leaveUncaught,
      afterActivity: () => writer.advance(),
      beforeEnd(code) {
        // A runner exits with 1 for one failed test, which has written its own messages.
        const hasFailed = code !== 0 && !isStop({ code, signal: null }) && !recorder.runsTests;
        if (hasFailed) held.writeUnowned();
        writer.finish();
      },
    };
  },
};
