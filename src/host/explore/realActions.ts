// Finds the real actions in the logs of a run that has ended.

import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { services } from '../../model/kinds/serviceKinds.ts';
import { type RealAction, type Refusal, refusalsFileName } from '../../model/schedule/consent.ts';
import type { Limit } from '../../model/schedule/limits.ts';
import { findOutsideServers, findPeer, type Peer, type ServerLogLine, serversFileName } from '../../model/schedule/servers.ts';
import { isInPackageFolder } from '../../model/userCode.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { type AllowList, isBelow, valueFor } from './allowList.ts';
import { isDatagramPortInUse, isPortInUse } from './isPortInUse.ts';
import { readSharedLog } from './runLogs.ts';

export interface EndedRun {
  /** The folder of its logs. */
  readonly logs: string;
  readonly limits: readonly Limit[];
  /** Whether a tool failed before any user code ran. What the guard refused that tool is then the likely cause. */
  readonly hasFailedEarly: boolean;
}

/** `mkdtemp` and `mkstemp` are logged with this in place of their six random characters. */
const randomPart = 'XXXXXX';

export function readRefusals(logs: string): readonly Refusal[] {
  return readSharedLog(join(logs, refusalsFileName));
}

/** What the guard refused, and the program would have needed. */
export function findRefusedActions({ logs, hasFailedEarly }: EndedRun): readonly RealAction[] {
  return readRefusals(logs).flatMap((refusal): readonly RealAction[] => {
    if (refusal.kind !== 'host') return [refusal];
    return refusal.isOfTool && !hasFailedEarly ? [] : [{ kind: 'host', name: refusal.host }];
  });
}

/**
 * The servers on this machine that the run may have written to, and that are not allowed.
 * @param isResetAllowed - whether the user's reset command stands for consent to the databases among them
 */
export async function findServerActions(run: EndedRun, allowed: AllowList, isResetAllowed: boolean): Promise<readonly RealAction[]> {
  const lines = readSharedLog<ServerLogLine>(join(run.logs, serversFileName));
  const actions: RealAction[] = [];
  for (const server of findOutsideServers(lines)) {
    const peer = findPeer(lines, server.address)!;
    const isDatabase = services.some((service) => service === server.protocol);
    if (server.effect === 'read' || !peer.isOnThisMachine || allowed.hasServer(peer)) continue;
    if (isDatabase && isResetAllowed) continue;
    if (await isGone(peer, run)) continue;
    actions.push({ kind: 'server', name: valueFor(peer), server });
  }
  return actions;
}

/** A datagram needs no receiver. And a program other than Node.js, such as redis-server, does not log where it listens. */
async function isGone({ host, port, isDatagram }: Peer, { limits }: EndedRun): Promise<boolean> {
  if (isDatagram) return !(await isDatagramPortInUse({ host, port: port ?? 0 }));
  const hasStartedOthers = limits.some(([kind]) => kind === 'unseenProgram');
  return hasStartedOthers && !(await isPortInUse({ host, port: port ?? 0 }));
}

/** Finds the writes to real files, and remembers which temporary files the runs have created themselves. */
export class FileActions {
  /** Programs also name `/tmp` directly. */
  readonly #temporaryFolders = [tmpdir(), '/tmp'].flatMap((folder) => valueOrNull(() => realpathSync(folder)) ?? []);
  readonly #created = new Set<string>();
  /** A file that was deleted and written again is not new. */
  readonly #existed = new Set<string>();

  find({ limits }: EndedRun, allowed: AllowList): readonly RealAction[] {
    return limits.flatMap(([kind, path, created = null]): readonly RealAction[] => {
      if (kind !== 'realFile') return [];
      if (created !== null && this.#isTemporary(created) && !this.#existed.has(created)) this.#created.add(created);
      if (this.#isCreated(path)) return [];

      this.#existed.add(path);
      if (allowed.hasPath(path)) return [];
      // A program that names its files anew in each run would ask each time.
      const isFurtherFile = created !== null && allowed.hasSiblingOf(path);
      return [isFurtherFile ? { kind: 'folder', name: dirname(path) } : { kind: 'file', name: path }];
    });
  }

  /** The project itself can be in the temporary folder, and its copy only links to its packages. */
  #isTemporary(path: string): boolean {
    return !isInPackageFolder(path) && this.#temporaryFolders.some((folder) => isBelow(path, folder));
  }

  #isCreated(path: string): boolean {
    if (this.#created.has(path) || this.#created.has(path.slice(0, -randomPart.length) + randomPart)) return true;
    return path !== dirname(path) && this.#isCreated(dirname(path));
  }
}
