// Starts a server with etcd's JSON interface, and sends it requests.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Answer {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

export interface KeyValueServer {
  ask(method: string, request: unknown): Promise<Answer>;
  stop(): Promise<unknown>;
}

/** Resolves when the server at this port of the loopback interface answers reads. */
export async function startServer(port: number, command: string, args: readonly string[]): Promise<KeyValueServer> {
  const child = spawn(command, args, { stdio: 'ignore' });
  const exited = once(child, 'exit');
  async function ask(method: string, request: unknown): Promise<Answer> {
    const response = await fetch(`http://127.0.0.1:${port}/v3/kv/${method}`, { method: 'POST', body: JSON.stringify(request) });
    return { status: response.status, body: (await response.json()) as Answer['body'] };
  }
  const stop = () => (child.kill('SIGKILL') ? exited : Promise.resolve());
  for (let attempt = 0; attempt < 300 && child.exitCode === null; attempt++) {
    if ((await ask('range', { key: 'AA==' }).catch(() => undefined))?.status === 200) return { ask, stop };
    await sleep(100);
  }
  await stop();
  throw new Error(`${command} does not answer at port ${port}.`);
}

/** A cluster of one server of the Raft template in `project`. It also uses the next port. */
export function startRaft(project: string, folder: string, port: number, ...flags: readonly string[]): Promise<KeyValueServer> {
  const options = ['--members', `a=127.0.0.1:${port + 1}`, '--http', `127.0.0.1:${port}`, '--folder', folder, ...flags];
  return startServer(port, process.execPath, [join(project, 'src/main.ts'), ...options]);
}
