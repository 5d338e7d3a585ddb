// The rule for what a run opens on, as long as the user has chosen nothing.

import type { NumberedFinding } from './runStory.ts';

/** `activities`: a lane for each request or test. `steps`: the swim-lanes of all calls. `time`: the same on the time axis. */
export type FirstView = 'finding' | 'activities' | 'messages' | 'steps' | 'time' | 'overview';

/** A caller leaves out what it can't know yet, or can't show. The rows, for example, are chosen before the findings are known. */
export interface RunTraits {
  /** See {@link openingFinding}. */
  readonly hasFinding?: boolean | undefined;
  /** Whether that finding is a violated invariant, or the failure of a simulation. The Messages view opens on those by itself. */
  readonly isFindingInMessages?: boolean | undefined;
  /** Whether it has requests from outside, or tests. */
  readonly hasActivities?: boolean | undefined;
  /** Whether the view shows a running program, or has done so until its end. */
  readonly isLive?: boolean | undefined;
  /** Whether its nodes exchange messages. */
  readonly opensInMessages?: boolean | undefined;
  readonly isSmall?: boolean | undefined;
  /** Whether it sends work to a pool of threads or processes. Steps would not show how busy they are. */
  readonly hasPool?: boolean | undefined;
  /** See {@link areAboutTime}. */
  readonly isAboutTime?: boolean | undefined;
}

export function firstViewOf(run: RunTraits): FirstView {
  // The picture of a finding would take away the requests and tests that the user is watching.
  const showsActivities = run.isLive && run.hasActivities;
  if (run.hasFinding && !showsActivities) return run.isFindingInMessages ? 'messages' : 'finding';
  if (run.hasActivities) return 'activities';
  if (run.opensInMessages) return 'messages';
  if (!run.isSmall) return 'overview';
  return run.isAboutTime || run.hasPool ? 'time' : 'steps';
}

/** Whether there are findings, and all of them say where time was lost. */
export function areAboutTime(findings: readonly Pick<NumberedFinding, 'isAboutTime'>[]): boolean {
  return findings.length > 0 && findings.every(({ isAboutTime }) => isAboutTime);
}

type Candidate = Pick<NumberedFinding, 'severity' | 'involved' | 'isIntended'>;

/** The first race, deadlock or failure. */
export function openingFinding<Found extends Candidate>(findings: readonly Found[]): Found | undefined {
  return findings.find(({ severity, involved = [], isIntended }) => {
    const isRace = severity === 'warning' && involved.length > 1;
    return !isIntended && (severity === 'error' || isRace);
  });
}
