// Sets up a thread for `explore --retry`: chooses the jobs that the plan disturbs. The event loop stays as it is.

import { performance } from 'node:perf_hooks';
import { type InjectableJob, type Injector, injectorKey, type RetryPlan } from '../../model/schedule/retries.ts';
import { watchEffects } from '../effects/watchEffects.ts';
import { Sites } from '../sites.ts';
import type { WatchedThread } from '../watchProgram.ts';
import { Attempts } from './attempts.ts';
import { DisturbedJob } from './disturbedJob.ts';
import { FirstJobs } from './firstJobs.ts';

export function startInjecting(thread: WatchedThread, plan: RetryPlan): void {
  const { folder, internals, project, scripts } = thread;
  const sites = new Sites(internals, project, { name: '', write: () => undefined }, scripts);
  const attempts = new Attempts(sites);
  watchEffects(thread, sites, attempts);
  const firstJobs = new FirstJobs(folder);
  const disturb = (job: InjectableJob): Promise<unknown> | undefined => {
    const { test } = firstJobs;
    if (!isPlanned(plan, job.kind, test) || !firstJobs.claim(job.kind, test)) return undefined;
    const canRunAgain = job.retries.hasAttemptsLeft || job.retries.stall !== undefined;
    job.record(canRunAgain ? 'chosen' : 'onlyOnce', test);
    if (!canRunAgain || plan.kind === 'undisturbed') return undefined;

    attempts.watchReactions(job.promiseClass);
    const disturbed = new DisturbedJob(job, test, attempts);
    return plan.kind === 'sweep' ? disturbed.sweep(plan.spared) : disturbed[plan.kind](plan.effect);
  };
  const injector: Injector = {
    disturb,
    follow: (job) => attempts.follow(job),
    suspend: (awaited) => attempts.suspend(awaited),
    expectResponse: () => attempts.expectResponse(),
    addStatement: (name) => attempts.addStatement(name),
    failStatement: () => attempts.failStatement(),
    resume: () => attempts.resume(),
    recover: () => attempts.recover(),
    startTest: (name) => firstJobs.startTest(name),
  };
  Object.defineProperty(performance, injectorKey, { value: injector });
}

function isPlanned(plan: RetryPlan, job: string, test: string): boolean {
  if (plan.kind === 'undisturbed') return true;
  if (plan.kind === 'sweep') return plan.job === undefined || plan.job === job;
  return plan.job === job && plan.test === test;
}
