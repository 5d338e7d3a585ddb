// Confines a command that names an address outside loopback, so that it sends nothing even if the guard under test is broken.

import { spawnSync } from 'node:child_process';

/** A resolver such as nscd or systemd-resolved has a Unix socket in `/run`, through which a lookup would leave the namespace. */
const setup = 'PATH=$PATH:/usr/sbin:/sbin ip link set lo up && mount -n -t tmpfs none /run && exec "$@"';

/** The command line that runs `command` in a network namespace that has only loopback. If that can't be created, nothing runs. */
export function withoutNetwork(...command: readonly string[]): [file: string, args: string[]] {
  return ['unshare', ['--map-root-user', '--net', '--mount', 'sh', '-c', setup, 'sh', ...command]];
}

/** False on other platforms than Linux, and where the user may not create namespaces. */
export function canRunWithoutNetwork(): boolean {
  const listInterfaces = withoutNetwork(process.execPath, '-p', 'Object.keys(os.networkInterfaces()).join()');
  return process.platform === 'linux' && spawnSync(...listInterfaces, { encoding: 'utf8' }).stdout === 'lo\n';
}
