// What `explore --duplicate` and `explore --retry` have in common: the user agrees once, before the first run, and the guard does not ask.

import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import type { CommandRequest } from '../../host/explore/slots.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { readIncluded } from '../../host/options/readRecording.ts';
import type { GuardedRuns } from '../../model/schedule/guardedRuns.ts';
import { readProgramOrCluster } from '../arguments/readProgram.ts';
import { printNotice } from '../terminal/warnings.ts';
import { readAllowed, readConsent } from './consentOptions.ts';
import { readReset } from './optionValues.ts';
import { readsYes } from './question.ts';

export interface GuardedRequest extends Omit<CommandRequest, 'preload' | 'scheduler'> {
  readonly out: string | undefined;
}

/** @throws UsageError */
export function readGuardedRequest(parsed: ParsedOptions): Omit<GuardedRequest, 'signal'> {
  return {
    ...readProgramOrCluster(parsed),
    ...readIncluded(parsed),
    consent: readConsent(parsed),
    isInPlace: parsed.flags.has('in-place'),
    reset: readReset(parsed),
    out: parsed.values.get('out'),
  };
}

/** Says what is repeated, and what the program can reach. Resolves to false if the user declines the question of `--ask`. */
export async function announceRuns(parsed: ParsedOptions, repetition: string, signal: AbortSignal): Promise<boolean> {
  const reach = ['this machine', ...readAllowed(parsed)].join(', ');
  printNotice(repetition);
  printNotice(`The program can use only ${reach}. That does not stop a tunnel from this machine to another one.`);
  if (!parsed.flags.has('ask')) return true;
  printNotice('Start the run? (y/n)');
  return readsYes(signal);
}

export function reportGuardedRuns({ refused, servers, limits }: ScheduledCommand, { reset }: GuardedRequest): GuardedRuns {
  const connections = refused.filter((each) => each.kind === 'host');
  return {
    refused: [...new Map(connections.map(({ host, port }) => [`${host} ${port}`, { host, port }])).values()],
    refusedPrograms: [...new Set(refused.filter((each) => each.kind !== 'host').map(({ name }) => name))],
    servers: servers.all,
    hasReset: reset !== undefined,
    doubts: limits.doubts,
  };
}
