// A server in its own process, with a client that sends bursts of requests and measures the CPU time of that process. Linux only.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';

const request = 'GET / HTTP/1.1\r\nHost: localhost\r\nUser-Agent: bench\r\n\r\n';

export interface WarmServer {
  /** @returns the CPU time of all threads of the server for this many requests, in nanoseconds */
  burst(requests: number): Promise<number>;
  stop(): Promise<void>;
}

/** The program prints its port. All servers run on the same CPU, so that a change of its speed affects them alike. */
export async function startServer(nodeArguments: readonly string[], env: NodeJS.ProcessEnv, connections: number): Promise<WarmServer> {
  const child = spawn('taskset', ['--cpu-list', '0', process.execPath, ...nodeArguments], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  const failure = exited.then(([code]) => Promise.reject(new Error(`${nodeArguments.join(' ')} ended with code ${code}`)));
  const [line] = await Promise.race([once(child.stdout, 'data'), failure]);
  const open = (): Socket => connect({ port: Number(String(line)), host: '127.0.0.1', noDelay: true });
  return {
    async burst(requests) {
      // New connections, because a server closes idle ones while the others are measured.
      const sockets = Array.from({ length: connections }, open);
      // Not measured: while a server was idle, its caches have become cold, and the tracer's budgets per second have filled up.
      await Promise.race([send(sockets, requests / 2), failure]);
      const before = cpuNs(child.pid!);
      await Promise.race([send(sockets, requests), failure]);
      const used = cpuNs(child.pid!) - before;
      for (const socket of sockets) socket.destroy();
      return used;
    },
    async stop() {
      child.kill('SIGKILL');
      await exited;
    },
  };
}

/** Each socket has one request in progress. */
function send(sockets: readonly Socket[], requests: number): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  let sent = 0;
  let answered = 0;
  for (const socket of sockets) {
    const next = (): void => void (sent++ < requests && socket.write(request));
    socket.removeAllListeners('data').on('data', (data: Buffer) => {
      if (!data.includes('HTTP/1.1 200')) return;
      if (++answered === requests) resolve();
      else next();
    });
    next();
  }
  return promise;
}

function cpuNs(pid: number): number {
  const ofThread = (thread: string): number => Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10);
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + ofThread(thread), 0);
}
