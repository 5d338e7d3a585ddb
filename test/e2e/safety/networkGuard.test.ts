// The network guard lets a thread reach this machine and the allowed hosts, and nothing else leaves.

import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { canRunWithoutNetwork, withoutNetwork } from '../../support/withoutNetwork.ts';
import { commandLine, makeFolder, run } from '../support/runs.ts';

interface Observed {
  /** The name of an attempt starts with the code that it should end with. */
  readonly endings: Readonly<Record<string, { readonly code: string; readonly message?: string }>>;
  readonly refused: readonly string[];
  /** What the servers have received. */
  readonly arrived: readonly string[];
}

const node = process.execPath;
const allowed = 'DB.test.,queue.test,192.0.2.10';

async function attempt(allowedHosts: string, ...launcher: readonly string[]): Promise<Observed> {
  const { stdout, stderr } = await run(...withoutNetwork(node, 'guard/world.mjs', allowedHosts, ...launcher, node, 'guard/attempts.mjs'));
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

describe.skipIf(!canRunWithoutNetwork())('in a namespace without a network, the guard', () => {
  let observed: Observed;
  beforeAll(async () => {
    observed = await attempt(allowed);
  });

  it('lets each attempt reach its host, or fails it with an ordinary error', () => {
    const unexpected = Object.entries(observed.endings).filter(([name, { code }]) => !name.startsWith(`${code}:`));
    expect(unexpected).toEqual([]);
  });

  it('lets nothing arrive at another host, and asks DNS only for the allowed names', () => {
    expect(observed.arrived).toEqual([
      'dns 192.0.2.53 db.test',
      'dns 192.0.2.53 queue.test',
      ...['127.0.0.1', '127.8.9.1', '192.0.2.10', '192.0.2.7', '192.0.2.9', '198.51.100.1', '::1'].map((host) => `tcp ${host} 8000`),
      'udp 127.0.0.1',
      'udp 192.0.2.9',
    ]);
  });

  it('says in each error why, and what to do', () => {
    const unexplained = Object.values(observed.endings).filter(({ message }) => message !== undefined && !message.includes('--allow'));
    expect(unexplained).toEqual([]);
    expect(observed.endings['ECONNREFUSED: TCP']!.message).toBe(
      'connect ECONNREFUSED 192.0.2.21:8000 (Trace Concurrency blocks other machines while it repeats the program or its requests. To reach 192.0.2.21, add --allow 192.0.2.21)',
    );
    expect(observed.endings['ECONNREFUSED: a proxy on loopback']!.message).toContain('blocks this proxy');
  });

  it('reports each host and port', () => {
    const withPort = [20, 21, 22, 23, 24, '2001:db8::25', '::ffff:192.0.2.26', 27, 28, 29, '2001:db8::30', 31];
    const lookedUp = ['pay.test', 'pay.db.test', 'listed.test', 'mail.test', '192.0.2.32', '192.0.2.33'];
    expect(observed.refused).toEqual([
      ...withPort.map((host) => `${typeof host === 'number' ? `192.0.2.${host}` : host} 8000`),
      '192.0.2.54 53',
      '127.0.0.1 3128',
      ...lookedUp.map((host) => `${host} null`),
    ]);
  });

  it('lets a proxy on loopback be reached if its host is allowed', async () => {
    const { arrived } = await attempt(`${allowed},localhost`);
    expect(arrived).toContain('tcp 127.0.0.1 3128');
  });

  it('does the same beside the tracer', async () => {
    const trace = join(makeFolder(), 'run.ctrace');
    expect(await attempt(allowed, node, commandLine, 'run', '--quiet', '-o', trace, '--')).toEqual(observed);
  });
});
