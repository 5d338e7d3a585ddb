// Starts programs for the tests with a debugger, with or without the tracer.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';
import { openCacheFolder } from '../../../src/host/files/cacheFolder.ts';
import { programEnvironment } from '../../../src/host/launch/prepareRun.ts';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { type LaunchContract, noLimits } from '../../../src/model/contract/launch.ts';
import { testManifest } from '../../support/recordStream.ts';
import { makeFolder, root } from '../support/runs.ts';
import { Debuggee } from './debuggee.ts';

const cache = openCacheFolder(process.env) ?? makeFolder();

/** The environment of a program that records into `folder`. */
export function tracedEnvironment(folder: string, { level = 'full', ...rest }: Partial<LaunchContract> = {}): NodeJS.ProcessEnv {
  writeManifest(folder, { ...testManifest, level });
  return programEnvironment(process.env, {
    runId: testManifest.runId,
    folder,
    preload: join(root, 'dist/preload.cjs'),
    cache,
    origin: String(process.hrtime.bigint()),
    level,
    nodeOptions: null,
    recordsOutput: true,
    writeMode: 'buffered',
    limits: noLimits,
    ...rest,
  });
}

export interface Launched {
  /** Contains the records. */
  readonly folder: string;
  /** Attaches to the next process that waits for a debugger: first the program, then its children. */
  attach(): Promise<Debuggee>;
  /** Disconnects, and resolves with the output when the program has ended. */
  detach(): Promise<string>;
}

export function launch(node: string, source: string, isTraced: boolean, file = 'program.mjs'): Launched {
  const folder = makeFolder();
  const program = join(makeFolder(), file);
  writeFileSync(program, source);
  const child = spawn(node, ['--inspect-wait=127.0.0.1:0', '--enable-source-maps', program], {
    env: isTraced ? tracedEnvironment(folder) : process.env,
  });
  const output = child.stdout.toArray();
  const errorLines = createInterface(child.stderr)[Symbol.asyncIterator]();
  const sockets: WebSocket[] = [];
  const detach = async (): Promise<string> => {
    for (const socket of sockets) socket.close();
    return (await output).join('');
  };
  onTestFinished(() => {
    child.kill('SIGKILL');
    void detach();
  });
  const attach = async (): Promise<Debuggee> => {
    const url = (await errorLines.next()).value!.match(/ws:\S+/)?.[0];
    if (url === undefined) return attach();
    const socket = new WebSocket(url);
    const debuggee = new Debuggee((message) => socket.send(message));
    sockets.push(socket);
    socket.onmessage = ({ data }) => debuggee.receive(data);
    await once(socket, 'open');
    await debuggee.enable();
    return debuggee;
  };
  return { folder, attach, detach };
}
