// The list of all rules. A new rule is a folder beside this file, and a line here.

import type { Finding } from '../findings/finding.ts';
import type { Rule } from '../findings/rule.ts';
import { answeredTwice } from './answered-twice/rule.ts';
import { behindBlockingCommand } from './behind-blocking-command/rule.ts';
import { chattyMessages } from './chatty-messages/rule.ts';
import { closeWaits } from './close-waits/rule.ts';
import { closedByPeer } from './closed-by-peer/rule.ts';
import { contextLost } from './context-lost/rule.ts';
import { continuesAfterTimeout } from './continues-after-timeout/rule.ts';
import { dataRace } from './data-race/rule.ts';
import { deadlock } from './deadlock/rule.ts';
import { eventLoopBlocked } from './event-loop-blocked/rule.ts';
import { exitedEarly } from './exited-early/rule.ts';
import { flagLeftSet } from './flag-left-set/rule.ts';
import { ignoredBackpressure } from './ignored-backpressure/rule.ts';
import { invariantViolated } from './invariant-violated/rule.ts';
import { keepsProcessOpen } from './keeps-process-open/rule.ts';
import { lateListener } from './late-listener/rule.ts';
import { listenFailed } from './listen-failed/rule.ts';
import { listenersPileUp } from './listeners-pile-up/rule.ts';
import { messageRace } from './message-race/rule.ts';
import { neverSettled } from './never-settled/rule.ts';
import { notAwaited } from './not-awaited/rule.ts';
import { outOfMemory } from './out-of-memory/rule.ts';
import { overlappingWrites } from './overlapping-writes/rule.ts';
import { pendingPromisesGrow } from './pending-promises-grow/rule.ts';
import { poolSize } from './pool-size/rule.ts';
import { possibleDeadlock } from './possible-deadlock/rule.ts';
import { readAwaitWrite } from './read-await-write/rule.ts';
import { repeatedJob } from './repeated-job/rule.ts';
import { requestFailed } from './request-failed/rule.ts';
import { resourceExhausted } from './resource-exhausted/rule.ts';
import { sequentialAwaits } from './sequential-awaits/rule.ts';
import { sharedTransaction } from './shared-transaction/rule.ts';
import { slowAwait } from './slow-await/rule.ts';
import { testFailed } from './test-failed/rule.ts';
import { transactionLeftOpen } from './transaction-left-open/rule.ts';
import { unboundedConcurrency } from './unbounded-concurrency/rule.ts';
import { uncaughtException } from './uncaught-exception/rule.ts';
import { unhandledRejection } from './unhandled-rejection/rule.ts';

/** The most important first. */
export const rules: readonly Rule[] = [
  // The run failed.
  repeatedJob,
  testFailed,
  outOfMemory,
  deadlock,
  behindBlockingCommand,
  sharedTransaction,
  transactionLeftOpen,
  resourceExhausted,
  listenFailed,
  uncaughtException,
  unhandledRejection,
  lateListener,
  flagLeftSet,
  exitedEarly,
  neverSettled,
  // The result may be wrong.
  invariantViolated,
  dataRace,
  notAwaited,
  readAwaitWrite,
  overlappingWrites,
  contextLost,
  continuesAfterTimeout,
  messageRace,
  answeredTwice,
  closedByPeer,
  requestFailed,
  // Harm.
  ignoredBackpressure,
  pendingPromisesGrow,
  listenersPileUp,
  unboundedConcurrency,
  eventLoopBlocked,
  closeWaits,
  keepsProcessOpen,
  possibleDeadlock,
  // Advice.
  sequentialAwaits,
  poolSize,
  slowAwait,
  chattyMessages,
];

const rulesByName: ReadonlyMap<string, Rule> = new Map(rules.map((rule) => [rule.name, rule]));

/** Whether a finding says why the program has failed or hangs. */
export function isFailure(finding: Pick<Finding, 'rule' | 'severity'>): boolean {
  return finding.severity === 'error' && !ruleOf(finding).isAboutResult;
}

export function ruleOf(finding: { readonly rule: string }): Rule {
  return rulesByName.get(finding.rule)!;
}
