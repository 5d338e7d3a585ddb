// Finds the read that a write relies on, although other code can run between the two.
//
//     const seats = show.seats;      the read
//     await charge(user);            a suspension: other calls can run here
//     show.seats = seats - 1;        the write
//
// A flow is a function together with the callbacks that continue it. Its steps are its expressions, in the order of evaluation
// (flows.ts). A place is the variable, field or entry that is accessed, here `show.seats` (places.ts). A read is stale if it comes before
// the last suspension, and fresh if it comes after it. Its uses are the read and the variables that derive from it, here `seats`.

import type { AccessKind } from '../../model/kinds/accessKinds.ts';
import { closest, contains, isLoop, type Path, reaches, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { is, isFunctionType } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { type Access, inserts, readAt, type Write, writeAt } from './accesses.ts';
import { classify, empties } from './classify.ts';
import { definitionAt, isAnyIn, usesOf } from './dataFlow.ts';
import { type Flow, lastNameOfNode, suspends } from './flows.ts';
import { isInCondition } from './guards.ts';
import { isSamePlace, placeOperands, readsPlace } from './places.ts';

/** An access that gets a probe. */
export interface Hazard {
  readonly kind: AccessKind;
  readonly access: Access | Write;
  /** After this step, the write of another call is a conflict. */
  readonly since?: Path;
}

/** Returns the latest stale read that the write relies on, as `since`. `steps` are the steps of the flow before the write. */
export function findStaleRead(write: Write, steps: readonly Path[], flow: Flow): Hazard | undefined {
  // Other processes can run at any time, so every read before a call such as `writeFileSync` is stale.
  const isBlocking = lastNameOfNode(write.target).endsWith('Sync');
  const lastSuspension = isBlocking ? steps.length : steps.findLastIndex(suspends);
  const reads = steps.filter((step) => readsPlace(step, write));
  if (reads.length === 0 || checksSharedState(steps.slice(lastSuspension + 1), write, flow)) return undefined;

  const freshUses = reads.filter((read) => steps.indexOf(read) > lastSuspension).flatMap((read) => usesOf(read, steps));
  const isCheckedAgain = freshUses.some(isInCondition);
  if (isCheckedAgain) return undefined;

  const losesNoUpdate = keepsFreshValue(write, freshUses);
  const staleReads = reads.filter((read) => steps.indexOf(read) < lastSuspension);
  for (const read of staleReads.reverse()) {
    if (!isCurrent(read, write, steps)) return undefined;
    const kind = classify(write, usesOf(read, steps), steps.slice(steps.indexOf(read)));
    if (kind === undefined) continue;
    // In check-then-act, the stale read decides whether the write happens at all, so a fresh value does not make it safe.
    const isCheckThenAct = kind === 'act';
    if (isCheckThenAct || !losesNoUpdate) return withKeysOfRead({ kind, access: write, since: read }, write);
  }
  return undefined;
}

/** Whether the write includes a fresh value, or empties an array whose elements were read again. */
function keepsFreshValue(write: Write, freshUses: readonly Path[]): boolean {
  if (isAnyIn(freshUses, write.path.node)) return true;
  return empties(write) && freshUses.some((use) => lastNameOfNode(use.parent?.node) !== 'length');
}

/** A condition such as `if (version !== this.version)` shows that the code expects concurrent changes. */
export function checksSharedState(steps: readonly Path[], write: Write, flow: Flow): boolean {
  const owner = lastNameOfNode(write.owner);
  return steps.some(
    (step) =>
      isInCondition(step) &&
      !/^[A-Z]/.test(lastNameOfNode(step.node)) &&
      (isShared(step, flow) || ['aborted', owner || write.name].includes(lastNameOfNode(step.node))),
  );
}

/** Whether a step is `this`, or a variable from outside of the flow. */
export function isShared(step: Path, { root }: Flow): boolean {
  const scope = is(step.node, 'Identifier') ? scopeOf(step.node.name, step) : undefined;
  return is(step.node, 'ThisExpression') || (scope !== undefined && (!scope.parent || !contains(root.node, scope.node)));
}

/** Whether the read is still the latest that the flow knows about the place, and happens when its statement starts. */
function isCurrent(read: Path, write: Write, steps: readonly Path[]): boolean {
  const index = steps.indexOf(read);
  const loop = closest(write.path, isLoop);
  const statement = statementOf(read).node;
  if ((loop && !contains(loop.node, read.node)) || isAnyIn(steps.slice(0, index).filter(suspends), statement)) return false;
  const variables: readonly string[] = placeOperands(write)?.match(/(?<=\[)[\w$]+/g) ?? [];
  const replaces = (step: Path) => isSamePlace(writeAt(step), write) || definitionAt(step).targets.some((name) => variables.includes(name));
  return (!isLoop(statement) || is(statement, 'ForOfStatement')) && !steps.slice(index + 1).some(replaces);
}

/** `save(user)` writes the entry that `load(id)` has read. */
function withKeysOfRead(hazard: Required<Hazard>, write: Write): Hazard | undefined {
  const { keys } = readAt(hazard.since)!;
  if (inserts(write) && keys.length === 0) return undefined;
  if (write.keys.length > 0 || keys.length === 0) return hazard;
  const isSaved = write.operator === 'save' && is(write.value, 'Identifier', 'ObjectExpression');
  return isSaved || inserts(write) ? { ...hazard, access: { ...write, keys } } : undefined;
}

/** Bounds the time for very long functions. */
export const maxSteps = 300;

export function stepsBefore(index: number, { steps }: Flow): readonly Path[] {
  const later = steps[index]!;
  let previous: IndexedPath | undefined;
  let isReached = false;
  return steps.slice(Math.max(0, index - maxSteps), index).filter((step) => {
    // Only functions and statements decide what runs later, so all steps of one expression have the same answer.
    let outer = step;
    while (!isFunctionType(outer.type) && isOperation(outer.parent!.type)) outer = outer.parent!;
    if (outer !== previous) isReached = reaches(outer, later);
    previous = outer;
    return isReached;
  });
}

function isOperation(type: string): boolean {
  return (
    type === 'MemberExpression' ||
    type === 'CallExpression' ||
    type === 'VariableDeclarator' ||
    type === 'AssignmentExpression' ||
    type === 'ObjectProperty' ||
    type === 'ObjectExpression'
  );
}
