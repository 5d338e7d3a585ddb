// A server in its own process, with a client that keeps it busy, and the CPU time of that process. Linux only.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const request = 'GET / HTTP/1.1\r\nHost: localhost\r\nUser-Agent: bench\r\n\r\n';

/** Since the start of the server. */
export interface Usage {
  /** Of all threads. */
  readonly cpuNs: number;
  readonly responses: number;
}

export interface Client {
  readonly connections: number;
  /** The mean time from a response to the next request of its connection. Without it, the server is at its limit. */
  readonly pauseMs?: number;
}

export interface WarmServer {
  readonly port: number;
  /** Keeps the server busy, and calls `whileBusy` after this many responses. */
  load<T>(responses: number, whileBusy: () => Promise<T> | T): Promise<T>;
  usage(): Usage;
  stop(): Promise<void>;
}

/** The program prints its port. All servers run on the same CPU, so that a change of its speed affects them alike. */
export async function startServer(
  nodeArguments: readonly string[],
  env: NodeJS.ProcessEnv,
  { connections, pauseMs }: Client,
): Promise<WarmServer> {
  const child = spawn('taskset', ['--cpu-list', '0', process.execPath, ...nodeArguments], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  const failure = exited.then(([code]) => Promise.reject(new Error(`${nodeArguments.join(' ')} ended with code ${code}`)));
  const [line] = await Promise.race([once(child.stdout, 'data'), failure]);
  const port = Number(String(line));
  let responses = 0;
  return {
    port,
    async load(count, whileBusy) {
      const sockets = Array.from({ length: connections }, () => keepSending(port, pauseMs, () => responses++));
      for (const goal = responses + count; responses < goal;) await Promise.race([sleep(20), failure]);
      const result = await whileBusy();
      for (const socket of sockets) socket.destroy();
      return result;
    },
    usage: () => ({ cpuNs: cpuNs(child.pid!), responses }),
    async stop() {
      child.kill('SIGKILL');
      await exited;
    },
  };
}

/** Opens a connection that sends one request after the other. */
function keepSending(port: number, pauseMs: number | undefined, onResponse: () => void): Socket {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true }).on('data', (data: Buffer) => {
    if (!data.includes('HTTP/1.1 200')) return;
    onResponse();
    if (pauseMs === undefined) socket.write(request);
    else setTimeout(() => socket.destroyed || socket.write(request), pauseMs * (0.5 + Math.random()));
  });
  socket.write(request);
  return socket;
}

export function cpuNs(pid: number): number {
  const ofThread = (thread: string): number => Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10);
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + ofThread(thread), 0);
}
