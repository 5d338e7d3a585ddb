// Simulates clusters in this process, with the built scheduler and tracer.

import { join } from 'node:path';
import type { Checks } from '../../src/cli/explore/faults/options.ts';
import { Session } from '../../src/cli/explore/faults/session.ts';
import type { ClusterRun } from '../../src/explore/cluster/simulation.ts';
import { Consent } from '../../src/host/explore/consent.ts';
import { failureKinds } from '../../src/model/kinds/faultKinds.ts';
import type { RunRules } from '../../src/model/schedule/faults.ts';

const root = join(import.meta.dirname, '../..');
export const lockstepPrograms: string = join(root, 'test/programs/lockstep');
export const usualRules: RunRules = { durationMs: 30_000, isEnding: false, failOn: failureKinds };

interface Options {
  readonly cwd?: string;
  readonly node?: string;
  readonly checks?: Partial<Checks>;
  readonly environment?: NodeJS.ProcessEnv;
  readonly limitMs?: number;
  /** For programs that write no files. */
  readonly isInPlace?: boolean;
}

/** `command`: a program with its arguments, or `--start` with its lines. */
export async function withSession<Result>(
  command: readonly string[],
  options: Options,
  use: (session: Session) => Promise<Result>,
): Promise<Result> {
  const session = new Session({
    consent: new Consent({ ask: async () => true }),
    kind: command[0] === '--start' ? 'command' : 'program',
    command: command as [string, ...string[]],
    cwd: options.cwd ?? lockstepPrograms,
    environment: { ...process.env, ...options.environment },
    node: options.node,
    preload: join(root, 'dist/preload.cjs'),
    scheduler: join(root, 'dist/scheduler.cjs'),
    isInPlace: options.isInPlace ?? false,
    signal: new AbortController().signal,
    limitMs: options.limitMs ?? 120_000,
    checks: { invariants: null, expectations: [], fields: {}, ...options.checks },
  });
  try {
    return await use(session);
  } finally {
    await session.cluster.dispose();
  }
}

/** The output of each node, in the order in which they have first printed. */
export function printedBy({ outputs }: ClusterRun): string {
  return [...outputs.values()].join('');
}

export const raftTemplate: string = join(root, 'src/templates/raft');
const members = 'a=127.0.0.1:7001,b=127.0.0.1:7002,c=127.0.0.1:7003';
export const raftServers: readonly string[] = [...'abc'].flatMap((id, at) => [
  '--start',
  `node src/main.ts --id ${id} --first-start --members ${members} --http 127.0.0.1:${8001 + at}`,
]);
export const raftClients: readonly string[] = ['example/clients.ts', '8001', '8002', '8003'];
