// A platform on which each instance is a real process with an HTTP server, and dies by SIGKILL.

import { type ChildProcess, fork } from 'node:child_process';
import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { createAnnotations } from './annotations.ts';
import type { Instance, Platform } from './platform.ts';

/** Generous, so that a busy machine does not look like a dead one. */
const timeoutMs = 10_000;

export async function onProcesses<Result>(run: (platform: Platform) => Promise<Result>): Promise<Result> {
  const children: ChildProcess[] = [];
  const startMs = Date.now();
  const nowMs = () => Date.now() - startMs;
  const annotations = createAnnotations(nowMs);
  let requestCount = 0;

  async function launch(name: string): Promise<Instance> {
    const child = fork(new URL('instance.ts', import.meta.url), [name, String(startMs)]);
    children.push(child);
    const port = await new Promise<number>((resolve, reject) => {
      child.once('message', resolve).once('error', reject);
      child.once('exit', (code) => reject(new Error(`${name} has ended with exit code ${code} before it listened.`)));
    });
    return { name, get: (path) => succeeds(name, port, path), kill: () => child.kill('SIGKILL') };
  }

  function succeeds(name: string, port: number, path: string): Promise<boolean> {
    const id = String(++requestCount);
    annotations.request(id, name, path);
    return new Promise((resolve) => {
      const request = get({ host: '127.0.0.1', port, path, timeout: timeoutMs, headers: { 'x-request-id': id } }, (response) => {
        annotations.answer(id);
        resolve(response.resume().statusCode === 200);
      });
      request.on('timeout', () => request.destroy()).on('error', () => resolve(false));
    });
  }

  try {
    return await run({ nowMs, sleep, launch, annotations });
  } finally {
    for (const child of children) child.kill('SIGKILL');
  }
}
