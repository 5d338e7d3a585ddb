// The CPU time of a warm Node-RED under the tracer, divided by that of the same server alone. All servers share one core.
//
// V8 compiles for more than 10,000 requests, so a server that is ahead seems faster. All therefore get the same requests at the same time.

import { once } from 'node:events';
import { mkdtempSync, readdirSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { prepareRun, programEnvironment } from '../../../src/host/launch/prepareRun.ts';
import type { LevelOption } from '../../../src/model/contract/levels.ts';
import { root } from '../reference.ts';
import { startServer, type WarmServer } from '../warmServer.ts';

export interface Load {
  /** A second server alone is the control. */
  readonly levels: readonly (LevelOption | 'alone')[];
  readonly warmUpRequests: number;
  readonly measuredRequests: number;
  /** Without it, the servers are at their limit. */
  readonly perSecond?: number;
}

const connections = 4;
const requestsPerBatch = 100;

async function start(level: Load['levels'][number], workspace: string): Promise<WarmServer> {
  const newFolder = (): string => mkdtempSync(join(workspace, '../ctrace-tmp-'));
  const environment = { ...process.env, XDG_CACHE_HOME: join(workspace, '../warm'), OUTPUT: newFolder() };
  const program = [join(workspace, 'server.cjs')];
  if (level === 'alone') return startServer(program, environment, { connections });
  const run = newFolder();
  const { contract } = prepareRun(run, { command: [], cwd: workspace, environment, level, preload: join(root, 'dist/preload.cjs') });
  const server = await startServer(program, programEnvironment(environment, contract), { connections });
  if (readdirSync(run).some((name) => name.endsWith('.segment'))) return server;
  await server.stop();
  throw new Error(`The server at level ${level} records nothing.`);
}

/** Sends `count` requests to each server. No server is ever more than one batch ahead. */
async function send(servers: readonly WarmServer[], agent: Agent, count: number, perSecond?: number): Promise<void> {
  const request = async ({ port }: WarmServer): Promise<void> => {
    const [response] = await once(get({ host: '127.0.0.1', port, agent }), 'response');
    if (!(await text(response)).endsWith('Total: 114')) throw new Error('The server has sent a wrong response.');
  };
  const batch = perSecond === undefined ? requestsPerBatch : 1;
  for (let sent = 0; sent < count; sent += batch) {
    const requests = servers.flatMap((server) => Array.from({ length: batch }, () => request(server)));
    await Promise.all([...requests, perSecond && sleep(1000 / perSecond)]);
  }
}

/** @returns a ratio for each level */
export async function measureWatchedServer(load: Load, workspace: string): Promise<readonly number[]> {
  const agent = new Agent({ keepAlive: true, maxSockets: connections });
  const servers: WarmServer[] = [];
  try {
    for (const level of ['alone', ...load.levels] as const) servers.push(await start(level, workspace));
    await send(servers, agent, load.warmUpRequests);
    const before = servers.map((server) => server.usage().cpuNs);
    await send(servers, agent, load.measuredRequests, load.perSecond);
    const [aloneNs, ...others] = servers.map((server, at) => server.usage().cpuNs - before[at]);
    return others.map((ns) => ns / aloneNs);
  } finally {
    agent.destroy();
    for (const server of servers) await server.stop();
  }
}
