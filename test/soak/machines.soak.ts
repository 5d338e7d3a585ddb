// Several hosts with their own clocks and a NAT between them: their traces are merged, and pulled from an S3 server. Needs root on Linux.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createNetwork } from './machines/hosts.ts';
import { raftOnHosts } from './machines/raftOnHosts.ts';
import { servicesOnHosts } from './machines/servicesOnHosts.ts';
import type { SoakResult } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  // To look at the traces afterwards, set MACHINES_FOLDER.
  const folder = process.env.MACHINES_FOLDER ?? mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  using network = createNetwork();
  yield* servicesOnHosts(network, folder);
  for (const level of ['full', 'watch']) yield* raftOnHosts(network, folder, level);
  if (process.env.MACHINES_FOLDER === undefined) rmSync(folder, { recursive: true });
}
