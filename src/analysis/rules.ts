// The list of all rules. A new rule is a file in `rules/` and a line here.

import type { Rule } from './rule.ts';
import { answeredTwice } from './rules/answeredTwice.ts';
import { chattyMessages } from './rules/chattyMessages.ts';
import { closedByPeer } from './rules/closedByPeer.ts';
import { contextLost } from './rules/contextLost.ts';
import { deadlock } from './rules/deadlock.ts';
import { eventLoopBlocked } from './rules/eventLoopBlocked.ts';
import { exitedEarly } from './rules/exitedEarly.ts';
import { keepsProcessOpen } from './rules/keepsProcessOpen.ts';
import { messageRace } from './rules/messageRace.ts';
import { neverSettled } from './rules/neverSettled.ts';
import { notAwaited } from './rules/notAwaited.ts';
import { outOfMemory } from './rules/outOfMemory.ts';
import { pendingPromisesGrow } from './rules/pendingPromisesGrow.ts';
import { poolSize } from './rules/poolSize.ts';
import { possibleDeadlock } from './rules/possibleDeadlock.ts';
import { readAwaitWrite } from './rules/readAwaitWrite.ts';
import { resourceExhausted } from './rules/resourceExhausted.ts';
import { sequentialAwaits } from './rules/sequentialAwaits.ts';
import { slowAwait } from './rules/slowAwait.ts';
import { testFailed } from './rules/testFailed.ts';
import { unboundedConcurrency } from './rules/unboundedConcurrency.ts';
import { uncaughtException } from './rules/uncaughtException.ts';
import { unhandledRejection } from './rules/unhandledRejection.ts';

/** The most important first. */
export const rules: readonly Rule[] = [
  // The run failed.
  outOfMemory,
  deadlock,
  resourceExhausted,
  testFailed,
  uncaughtException,
  unhandledRejection,
  exitedEarly,
  neverSettled,
  // The result may be wrong.
  notAwaited,
  readAwaitWrite,
  contextLost,
  messageRace,
  answeredTwice,
  closedByPeer,
  // Harm.
  pendingPromisesGrow,
  unboundedConcurrency,
  eventLoopBlocked,
  keepsProcessOpen,
  possibleDeadlock,
  // Advice.
  sequentialAwaits,
  poolSize,
  slowAwait,
  chattyMessages,
];
