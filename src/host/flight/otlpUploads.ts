// Sends saved traces to a receiver of OTLP. Each is sent by a process of its own, so that the recorder neither waits nor grows.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import type { StartUploads } from './uploads.ts';

const maxSendMs = 60_000;
/** Further traces are not sent while so many wait. */
const maxWaiting = 4;

/** Adds to `others` if there is a `url`. `dist`: the folder of the bundles. */
export function withOtlp(url: string | undefined, dist: string, others: StartUploads | undefined): StartUploads | undefined {
  if (url === undefined) return others;
  return (source) => {
    const rest = others?.(source);
    let [queue, waiting] = [Promise.resolve(), 0];
    const add = (path: string): void => {
      waiting++;
      queue = queue.then(async () => {
        const failure = await send(path, url, dist);
        waiting--;
        if (failure !== null) source.onFailure(`${path} was not sent completely: ${failure}`);
      });
    };
    return {
      addSaved: (run, path) => {
        if (waiting < maxWaiting) add(path);
        else source.onFailure(`${path} was not sent, because ${waiting} traces are still waiting for the receiver`);
        rest?.addSaved(run, path);
      },
      finish: async (readLast, path) => {
        if (path !== undefined) add(path);
        await Promise.all([queue, rest?.finish(readLast, path)]);
      },
    };
  };
}

/** Resolves to null, or to what has failed. */
function send(path: string, url: string, dist: string): Promise<string | null> {
  const args = [join(dist, 'cli.cjs'), 'export', path, '--format', 'otlp', '--otlp', url];
  const options = { env: { ...process.env, NODE_OPTIONS: undefined }, timeout: maxSendMs, windowsHide: true };
  return new Promise<string | null>((done) => {
    execFile(process.execPath, args, options, (error, _stdout, stderr) => {
      if (error === null) done(null);
      else
        done(error.killed ? `stopped after ${maxSendMs / 1000} s` : stderr.trim().split('\n').at(-1) || String(error.signal ?? error.code));
    });
  }).catch((error: NodeJS.ErrnoException) => String(error.code));
}
