// Tells from the options of a process where its inspector will listen.

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { isNodeCommand } from '../../model/contract/nodeCommand.ts';
import { type NodeProcess, readList } from './nodeProcess.ts';

const defaultPort = 9229;
/** Such as `--inspect=9230` and `--inspect-port 0.0.0.0:9230`. */
const addressOption = /--(?:inspect(?:[-_]brk|[-_]wait)?=|(?:inspect|debug)[-_]port[= ])"?([^\s"]+)/g;
/** These options name a file that can hold further ones. */
const fileOption = /^--(env[-_]file(?:[-_]if[-_]exists)?|(?:experimental[-_])?(?:default[-_])?config[-_]file)(?:=(.*))?$/s;

export interface InspectorPlan {
  /** 0 for any free port. */
  readonly port: number;
  /** Why the inspector must not be opened, as a part of a sentence; null if it will listen on 127.0.0.1. */
  readonly risk: string | null;
}

/** @throws Error whose message is the reason, if the inspector could not be used even if it was open */
export function planInspector(target: NodeProcess): InspectorPlan {
  const variables = readList(target.identity.pid, 'environ').filter((variable) => variable.startsWith('NODE_OPTIONS='));
  const options = [...variables, ...target.command].join(' ');
  if (/--inspect[-_]publish[-_]uid[= ](?!\S*http)/.test(options)) throw new Error('its inspector does not publish its address over HTTP');

  const addresses = Array.from(
    options.matchAll(addressOption),
    ([, value]) => /^(?<host>.*?)(?:(?:^|:)(?<port>\d+))?$/.exec(value!)!.groups!,
  );
  const port = Number(addresses.findLast((address) => address.port !== undefined)?.port ?? defaultPort);
  // A later address may be an argument of the program, so each one counts.
  const exposed = addresses.find(({ host }) => host !== '' && host !== '127.0.0.1');
  if (exposed !== undefined) return { port, risk: `its inspector would listen on ${exposed.host}, expected 127.0.0.1` };

  const hidden = findHiddenOptions(target);
  if (hidden === null) return { port, risk: null };
  const advice = `If you know that this is 127.0.0.1:${port}, open the inspector with "kill -USR1 ${target.identity.pid}" and attach again`;
  return { port, risk: `${hidden}, so it is unknown where its inspector would listen. ${advice}` };
}

function findHiddenOptions(target: NodeProcess): string | null {
  if (hasTitle(target)) return 'process.title has overwritten its options';
  const file = target.command.flatMap((_, at) => findOptionFile(target, at) ?? []).find(mayConfigureInspector);
  return file === undefined ? null : `${file.path} may have configured its inspector`;
}

/** A title replaces all words of the command line, and the rest of their memory becomes zeros. */
function hasTitle({ identity, command }: NodeProcess): boolean {
  if (command.length > 1) return false;
  return !isNodeCommand(command[0]!) || readFileSync(`/proc/${identity.pid}/cmdline`, 'latin1').endsWith('\0\0');
}

interface OptionFile {
  readonly path: string;
  readonly isOptional: boolean;
}

function findOptionFile({ command, cwd }: NodeProcess, at: number): OptionFile | undefined {
  const [, name, attached] = fileOption.exec(command[at]!) ?? [];
  if (name === undefined) return undefined;
  const given = attached ?? (name.includes('default') ? 'node.config.json' : command[at + 1]);
  return { path: resolve(cwd, given ?? ''), isOptional: name.endsWith('exists') };
}

function mayConfigureInspector({ path, isOptional }: OptionFile): boolean {
  if (!existsSync(path)) return !isOptional;
  return /(?:--|")(?:inspect|debug[-_]port)/.test(readFileSync(path, 'utf8'));
}
