// What the scripts that load the tracer into their own process have in common. Like `enter.ts`, it imports no module of Node.js.

import { type LaunchContract, launchVariable } from '../../model/contract/launch.ts';

/** A worker of a recorded program inherits the options of its process, which have another script instead of the preload. */
export function continueInWorker(): void {
  const launch = process.getBuiltinModule?.('node:worker_threads').getEnvironmentData(launchVariable) as { contract: string } | undefined;
  if (launch !== undefined) require((JSON.parse(launch.contract) as LaunchContract).preload);
}

/** Resolves links, because the commands of packages are links into their folders. */
export function findScript(): string | null {
  const script = process.argv[1];
  if (script === undefined || script === '-') return null;
  try {
    return process.getBuiltinModule('node:fs').realpathSync.native(script);
  } catch {
    // The extension of the file was omitted.
    return script;
  }
}
