// The trace that the argument of a command refers to.

import * as vscode from 'vscode';
import { pathOf } from '../pathOf.ts';
import type { RunNode } from '../readRun.ts';

/** `target`: a file of the Explorer, or a row of the Runs view. Empty for anything else. */
export function traceFileOf(target: unknown): readonly string[] {
  if (target instanceof vscode.Uri) return target.path.endsWith('.ctrace') ? [pathOf(target)] : [];
  const node = target as RunNode | undefined;
  return node?.kind === 'run' ? [node.run.file] : [];
}
