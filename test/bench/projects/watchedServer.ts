// The CPU time for each request of a warm Node-RED at level `watch`, divided by that of the same server alone. Both share one core.

import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { prepareRun, programEnvironment } from '../../../src/host/launch/prepareRun.ts';
import { root } from '../reference.ts';
import { startServer, type WarmServer } from '../warmServer.ts';

const warmUpRequests = 8000;
const measuredMs = 6000;

async function cpuPerRequest(server: WarmServer): Promise<number> {
  const before = server.usage();
  await sleep(measuredMs);
  const after = server.usage();
  return (after.cpuNs - before.cpuNs) / (after.responses - before.responses);
}

export async function measureWatchedServer(workspace: string): Promise<number> {
  const newFolder = (): string => mkdtempSync(join(workspace, '../ctrace-tmp-'));
  const run = newFolder();
  const environment = { ...process.env, XDG_CACHE_HOME: join(workspace, '../warm') };
  const { contract } = prepareRun(run, {
    command: [],
    cwd: workspace,
    environment,
    level: 'watch',
    preload: join(root, 'dist/preload.cjs'),
  });
  const servers: WarmServer[] = [];
  try {
    for (const each of [environment, programEnvironment(environment, contract)])
      servers.push(await startServer([join(workspace, 'server.cjs')], { ...each, OUTPUT: newFolder() }, { connections: 4 }));
    if (!readdirSync(run).some((name) => name.endsWith('.segment'))) throw new Error('The server at level watch records nothing.');
    const [alone, watched] = servers;
    const [aloneNs, watchedNs] = await alone.load(0, () => watched.load(warmUpRequests, () => Promise.all(servers.map(cpuPerRequest))));
    return watchedNs / aloneNs;
  } finally {
    for (const server of servers) await server.stop();
  }
}
