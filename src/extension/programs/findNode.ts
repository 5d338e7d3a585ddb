// Finds the Node.js executable for traced programs: that of the settings, of the project, of the `PATH`, or any other one.

import { findInstalledNode, findWantedNode } from '../../host/nodes/installedNodes.ts';
import { askNodeVersion, canBeTraced, type NodeInUse, nodeRange } from '../../host/nodes/nodeVersion.ts';

/** No executable is suitable. `tried` has the path and version of each candidate. */
export interface NoNode {
  readonly wanted: string;
  readonly tried: readonly string[];
}

/**
 * @param configuredPath - the path in the settings; if it is not empty, no other executable is tried
 * @param project - a trusted folder, whose own Node.js may be used
 */
export async function findNode(configuredPath: string, project: string | null = null): Promise<NodeInUse | NoNode> {
  const wanted = configuredPath === '' && project !== null ? await findWantedNode(project, process.env) : null;
  if (wanted !== null) return wanted;
  // In the desktop version of VS Code, `process.execPath` is Electron, not Node.js.
  const own = process.versions.electron === undefined ? [process.execPath] : [];
  const tried: string[] = [];
  for (const path of configuredPath === '' ? ['node', ...own] : [configuredPath]) {
    const version = await askNodeVersion(path, project ?? undefined);
    if (version !== null && canBeTraced(version)) return { path, version };
    tried.push(version === null ? `${path}: not a Node.js executable` : `${path}: ${version}`);
  }
  const installed = configuredPath === '' ? await findInstalledNode(project, process.env) : null;
  return installed ?? { wanted: nodeRange, tried };
}
