// Inserts the probes that record the uses of locks, and obstacles.

import type { FactProbe } from '../../model/source/factProbes.ts';
import { factProbes } from '../../model/source/factProbes.ts';
import { withoutStop } from '../../model/source/probeSyntax.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { mustHideProbe } from '../probePlaces.ts';
import { is, type Node } from '../syntax.ts';
import { type LockProbe, openProbe, type Scope, type Walk } from '../walk.ts';

const atStart: ReadonlySet<FactProbe> = new Set(['jobStarted', 'unansweredRequest', 'responseKept']);

/** The probe is inserted when the walk reaches `node`, around those that were planned before. */
export function planProbe(node: Node, kind: FactProbe, site: number, path: string, walk: Walk): void {
  walk.lockProbes.set(node, [...(walk.lockProbes.get(node) ?? []), { kind, site, path }]);
}

/** Records a release that has no call in the source. `\0` stands for the site of the lock. */
export function releaseStatement({ probes }: Walk): string {
  return `${probes.open('l', '\0', codeOf(factProbes, 'lockReleased'))}[])`;
}

export function visitWithLockProbes(node: Node, parent: Node, scope: Scope, walk: Walk): void {
  const planned = walk.lockProbes.get(node) ?? [];
  walk.lockProbes.delete(node);
  insertLockProbes(node, planned, walk, () => walk.visit(node, parent, scope));
}

/** `X` → `l(site,kind,[X,path])[0]`. The call stays as it is, so that V8's error messages do. A statement is preceded by the probe. */
function insertLockProbes(node: Node, planned: readonly LockProbe[], walk: Walk, visit: () => void): void {
  const probe = planned.at(-1);
  if (probe === undefined) return visit();
  const { kind, site, path } = probe;
  const call = walk.probes.open('l', '\0', codeOf(factProbes, kind));
  // V8 would make a plain callee a part of the name of a function that is assigned in its arguments.
  const open = `${node.type === 'AssignmentExpression' ? call.replace(/^[^(]+/, '(0,$&)') : call}[`;
  const close = `,${path}])[0]`;
  const alone = `${open}null${close}`;
  const visitInner = (): void => insertLockProbes(node, planned.slice(0, -1), walk, visit);
  if (/(?:Statement|Declaration)$/.test(node.type)) {
    walk.edits.insert(node.start, walk.isDebugged ? withoutStop(alone) : `${alone};`, site);
    return visitInner();
  }
  const isBefore = atStart.has(kind) || (kind === 'leaseGranted' && !is(node, 'AwaitExpression', 'YieldExpression'));
  // V8 would stop at the final `[0]` of the body of an arrow function, but stops at the start of a conditional.
  const isHidden = !walk.isDebugged && mustHideProbe(node, walk.tree);
  const [start, end] = walk.isDebugged ? ['(0?0:', ')'] : isHidden ? ['(', ')'] : ['', ''];
  const after = isBefore ? '][1]' : close;
  openProbe(node, start + (isBefore ? `[${alone},` : open), walk, site);
  visitInner();
  walk.edits.insert(node.end, (isHidden ? after.replace(/\[\d]$/, '?.$&') : after) + end);
}
