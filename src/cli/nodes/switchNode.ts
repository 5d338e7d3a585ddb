// Runs the command line again with a supported Node.js, if one that is too old has started it.

import { type StdioOptions, spawn } from 'node:child_process';
import { describeSystemError, HostError } from '../../host/errors.ts';
import { lifelineVariable } from '../../host/launch/lifeline.ts';
import { programSignals, SignalForwarding } from '../../host/launch/signals.ts';
import { linkNode } from '../../host/nodes/nodeOnPath.ts';
import { chooseNode, type NodeInUse } from '../../host/nodes/nodeVersion.ts';
import type { OptionKinds, ParsedOptions } from '../../host/options/parseOptions.ts';
import { type Ending, exitLike } from '../../host/system/endings.ts';
import { recorderSignal } from '../../model/contract/triggers.ts';
import type { Installation } from '../installation.ts';
import { obtainNode } from './obtainNode.ts';

/** Set for the second command line, which removes it. */
const switchedVariable = 'TRACE_CONCURRENCY_SWITCHED';

/** Among the flags if this Node.js has replaced the user's own. No option has this name. */
export const switchedFlag = ' switched';

/** The second command line has the streams of this process, gets its signals, and decides how it ends. @throws HostError */
export async function continueWithSupportedNode(parsed: ParsedOptions, { commandLine }: Installation): Promise<void> {
  // The executable has reported a supported version before, as the shim of a version manager could.
  if (process.env[switchedVariable] !== undefined) chooseNode(undefined);
  const node = await obtainNode(parsed.values.get('node'), parsed.flags.has('quiet'));
  exitLike(await runWith(node, [commandLine, ...process.argv.slice(2)]));
}

/** After a switch, this Node.js is the default of `--node`: the commands after `--` would find the old one on the PATH. */
export function takeOverFromOldNode(parsed: ParsedOptions, kinds: OptionKinds): ParsedOptions {
  const startedAs = process.env[switchedVariable];
  if (startedAs === undefined) return parsed;
  delete process.env[switchedVariable];
  process.argv[1] = startedAs;
  if (!('node' in kinds) || parsed.values.has('node')) return parsed;
  const node = linkNode(process.execPath, process.env) ?? process.execPath;
  return { ...parsed, values: new Map([...parsed.values, ['node', node]]), flags: new Set([...parsed.flags, switchedFlag]) };
}

function runWith({ path }: NodeInUse, args: readonly string[]): Promise<Ending> {
  const child = spawn(path, args, { stdio: inheritedStreams(), env: { ...process.env, [switchedVariable]: process.argv[1] } });
  const forwarding = new SignalForwarding(child, { signals: [...programSignals, recorderSignal], isUrgent: () => true });
  return new Promise<Ending>((done, fail) => {
    child.once('exit', (code, signal) => done({ code, signal }));
    child.once('error', (error) => fail(new HostError('NODE_MISSING', `${path} can't be started: ${describeSystemError(error)}`)));
  }).finally(() => forwarding.stop());
}

/** The standard streams, and the lifeline under its own number. */
function inheritedStreams(): StdioOptions {
  const lifeline = Number(process.env[lifelineVariable] ?? 0);
  return Array.from({ length: Math.max(3, lifeline + 1) }, (_, number) => (number < 3 || number === lifeline ? number : 'ignore'));
}
