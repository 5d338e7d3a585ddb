// The environment variables that load the tracer into a program. The preload removes them again.

import { type LaunchContract, launchVariable } from '../../model/contract/launch.ts';
import { withPreload } from '../../model/contract/nodeOptions.ts';

export function programEnvironment(environment: NodeJS.ProcessEnv, contract: LaunchContract): NodeJS.ProcessEnv {
  return {
    ...environment,
    NODE_OPTIONS: withPreload(contract.nodeOptions ?? undefined, contract.preload),
    [launchVariable]: JSON.stringify(contract),
  };
}
