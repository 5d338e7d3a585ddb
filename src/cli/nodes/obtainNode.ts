// Finds or downloads the Node.js with which the command line continues, and says so in one line or asks first.

import { readSync } from 'node:fs';
import { isatty } from 'node:tty';
import { HostError } from '../../host/errors.ts';
import { downloadFolderOf, downloadNode, isDownloadForbidden, noDownloadVariable } from '../../host/nodes/downloadNode.ts';
import { findInstalledNode } from '../../host/nodes/installedNodes.ts';
import { type NodeBuild, nodeBuild, nodePublisher } from '../../host/nodes/nodeBuilds.ts';
import { chooseNode, type NodeInUse } from '../../host/nodes/nodeVersion.ts';
import { exitLike } from '../../host/system/endings.ts';
import { printNotice } from '../terminal/warnings.ts';

const tooOld = `Node.js ${process.versions.node} is not supported`;
const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
const pollMs = 50;

/** @param chosen - the value of `--node`. @param isQuiet - only a download is announced. @throws HostError */
export async function obtainNode(chosen: string | undefined, isQuiet: boolean): Promise<NodeInUse> {
  const found = chosen === undefined ? await findInstalledNode(process.cwd(), process.env) : chooseNode(chosen);
  if (found === null) return downloadWithConsent();
  if (!isQuiet) printNotice(`${tooOld}. Using Node.js ${found.version} (${found.path}).`);
  return found;
}

async function downloadWithConsent(): Promise<NodeInUse> {
  const missing = (why: string): HostError => new HostError('NODE_MISSING', `${tooOld}, no supported one was found, and ${why}`);
  if (nodeBuild === undefined) throw missing(`npm has none for ${process.platform} on ${process.arch}`);
  if (isDownloadForbidden(process.env)) throw missing(`${noDownloadVariable} forbids a download`);
  const what = `Node.js ${nodeBuild.version} from npm into ${downloadFolderOf(nodeBuild, process.env)}`;
  const publisher = `This copy is published by ${nodePublisher}, not by the Node.js project.`;
  // A CI job may have a terminal, but no user.
  if (isatty(0) && isatty(2) && !process.env.CI) {
    printNotice(`${tooOld}. Download ${what} and use it? ${publisher} Your "node" stays as it is. [Y/n]`, ' ');
    if (!/^\s*(y(es)?)?\s*\n/i.test(await readAnswer())) throw missing('the download was declined');
    printNotice(`Downloading Node.js ${nodeBuild.version}…`);
  } else printNotice(`${tooOld}. Downloading ${what}, once, and using it. ${publisher} ${noDownloadVariable}=1 forbids the download.`);
  return downloadUntilSignal(nodeBuild);
}

/** A signal ends this process as usual, but only after npm has ended and its files are deleted. */
async function downloadUntilSignal(build: NodeBuild): Promise<NodeInUse> {
  const controller = new AbortController();
  const cancel = (signal: NodeJS.Signals): void => controller.abort(signal);
  for (const signal of endingSignals) process.on(signal, cancel);
  try {
    return await downloadNode(build, { cwd: process.cwd(), environment: process.env, signal: controller.signal });
  } finally {
    for (const signal of endingSignals) process.off(signal, cancel);
    if (controller.signal.aborted) exitLike({ code: null, signal: controller.signal.reason as NodeJS.Signals });
  }
}

/** A terminal returns one line for each read, so later lines remain for the program. Empty at the end of the input. */
async function readAnswer(): Promise<string> {
  const line = Buffer.alloc(4096);
  for (;;) {
    try {
      return line.toString('utf8', 0, readSync(0, line));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return '';
      await new Promise((resume) => setTimeout(resume, pollMs));
    }
  }
}
