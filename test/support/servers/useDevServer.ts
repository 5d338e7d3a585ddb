// Uses a dev server like a developer: starts it, sends requests, edits a file, waits for the reload, and presses Ctrl+C.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../freePort.ts';
import type { DevServer } from './devServers.ts';

const projects = join(import.meta.dirname, '../../programs/servers');
const timeoutMs = 300_000;

/**
 * Returns the responses.
 * @param folder - is replaced by the project. Its packages must be installed two levels above it.
 * @param launcher - precedes the command of the server
 */
export async function useDevServer(server: DevServer, folder: string, launcher: readonly string[]): Promise<readonly string[]> {
  createProject(server, folder);
  const port = String(await freePort());
  const [command, ...args] = [...launcher, ...server.command.replace('PORT', port).split(' ')];
  const path = [join(folder, '../../node_modules/.bin'), process.env.PATH].join(delimiter);
  const env = { ...process.env, PATH: path, PORT: port, NODE_ENV: 'development', NEXT_TELEMETRY_DISABLED: '1' };
  const child = spawn(command, args, { cwd: folder, env, detached: true });
  const closed = once(child, 'close');
  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => output.push(chunk));
  const exited = new AbortController();
  child.on('exit', () => exited.abort());
  const timer = setTimeout(() => exited.abort(), timeoutMs);
  try {
    const origin = `http://127.0.0.1:${port}`;
    const responses = [...(await requestAndEdit(origin, join(folder, 'src/items.ts'), exited.signal))];
    for (const file of server.failingFiles ?? []) responses.push(await request(`${origin}/${basename(dirname(file))}`, exited.signal));
    return responses;
  } catch (cause) {
    throw new Error(`${server.command} did not answer as expected:\n${Buffer.concat(output)}`, { cause });
  } finally {
    clearTimeout(timer);
    if (child.exitCode === null) process.kill(-child.pid!, 'SIGINT');
    await closed;
  }
}

function createProject({ project }: DevServer, folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  cpSync(join(projects, project), folder, { recursive: true });
  cpSync(join(projects, 'items.ts'), join(folder, 'src/items.ts'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
}

async function requestAndEdit(origin: string, file: string, signal: AbortSignal): Promise<readonly string[]> {
  const before = await requestUntil(`${origin}/items/17?key=secret`, '"first"', signal);
  const home = await request(origin, signal);
  writeFileSync(file, `\n\n${readFileSync(file, 'utf8').replace("'first'", "'second'")}`);
  return [before, home, await requestUntil(`${origin}/items/18`, '"second"', signal)];
}

async function requestUntil(url: string, text: string, signal: AbortSignal): Promise<string> {
  for (;;) {
    const response = await request(url, signal).catch(() => '');
    if (response.includes(text)) return response;
    if (response.startsWith('500')) throw new Error(response);
    await sleep(200, undefined, { signal });
  }
}

/** Of a page, returns only the `main` element, because the rest contains times and random ids. */
async function request(url: string, signal: AbortSignal): Promise<string> {
  const response = await fetch(url, { signal });
  const body = await response.text();
  return `${response.status} ${response.headers.get('content-type')} ${/<main.*<\/main>/.exec(body)?.[0] ?? body}`;
}
