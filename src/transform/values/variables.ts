// Which variable a name stands for, and the probes of the variables that a pattern gives their values.

import { globalScope, type SpotRole } from '../../model/facts/spots.ts';
import { escapeNonAscii } from '../editList.ts';
import { closest, type Path } from '../paths.ts';
import { canRead } from '../probePlaces.ts';
import { isUsing } from '../resources.ts';
import { bindingOf, scopeOf } from '../scopes.ts';
import { keyOf } from '../state/writes.ts';
import { is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { childrenOf, type IndexedPath } from '../treeIndex.ts';
import { literalKey } from './describe.ts';
import { type Context, type Facts, type LateText, peek } from './region.ts';
import { isSecretName } from './secretNames.ts';

export interface Variable {
  readonly facts: Facts;
  /** An expression for the id of the call or pass that has declared it. */
  readonly scope: string;
  readonly isImported: boolean;
}

export function variableAt(name: string, path: Path, { scopes, walk }: Context): Variable {
  const binding = bindingOf(name, path);
  if (binding === undefined) return { facts: { name, key: name }, scope: String(globalScope), isImported: false };
  const owner = closest(binding.scope, (node) => scopes.has(node) || isFunction(node) || is(node, 'TSModuleBlock', 'StaticBlock'));
  const isImported = binding.kind === 'import';
  return {
    facts: { name, key: isImported ? walk.bindings.imports.get(name)?.name || name : name, block: binding.scope.node.start + 1 },
    scope: (binding.kind !== 'ownName' && owner && scopes.get(owner.node)) || '0',
    isImported,
  };
}

/** The targets of a pattern, each with its `memberKey`. Anything else is its own target. */
export function targetsIn(pattern: Node, memberKey = ''): readonly (readonly [target: Node, memberKey: string])[] {
  const inner = (key: string | undefined): string => (memberKey === '' && key) || '…';
  if (is(pattern, 'AssignmentPattern')) return targetsIn(pattern.left, memberKey);
  if (is(pattern, 'TSParameterProperty')) return targetsIn(pattern.parameter, memberKey);
  if (is(pattern, 'RestElement')) return targetsIn(pattern.argument, '…');
  if (is(pattern, 'ArrayPattern')) return pattern.elements.flatMap((each, at) => (each ? targetsIn(each, inner(String(at))) : []));
  if (!is(pattern, 'ObjectPattern')) return [[pattern, memberKey]];
  return pattern.properties.flatMap((each) =>
    is(each, 'ObjectProperty') ? targetsIn(each.value, inner(literalKey(each.key, each.computed))) : targetsIn(each),
  );
}

/** The probes that read the variables of a pattern after they have got their values. `at` must be within their scope. */
export function bindingProbes(role: SpotRole, pattern: Node, at: Path, facts: Facts, context: Context): readonly LateText[] {
  return targetsIn(pattern).flatMap(([target, memberKey]) => {
    if (!is(target, 'Identifier') || !canRead(target.name, at)) return [];
    const { name } = target;
    const variable = variableAt(name, at, context);
    const isSecret = isSecretName(name) || isSecretName(memberKey);
    const own = memberKey ? { memberKey, isSecret } : { isSecret };
    const spot = context.region.add(role, target, variable.facts, extentOf(scopeOf(name, at), context), own, facts);
    return [peek(spot, context.id, `[${escapeNonAscii(name)}]`, variable.scope)];
  });
}

/** `explore --all` must see that a disposal uses its resource, because the method that it calls may have no probes. */
export function planDisposalReads(declaration: IndexedPath, context: Context): void {
  const { region, walk } = context;
  if (!walk.tracksAccesses || !isUsing(declaration.node)) return;
  for (const declarator of childrenOf(declaration)) {
    const id = (declarator.node as NodeOf<'VariableDeclarator'>).id as NodeOf<'Identifier'>;
    const { facts, scope } = variableAt(id.name, declarator, context);
    const spot = region.add('variable', id, facts, { isSecret: isSecretName(id.name), consumer: { kind: 'unknown' } });
    walk.disposalReads.set(declarator.node, region.code(peek(spot, context.id, `[${escapeNonAscii(id.name)}]`, scope)()));
  }
}

function extentOf(block: Path | undefined, { walk: { lines } }: Context): Facts {
  if (block?.parent === undefined || isFunction(block.node) || isFunction(block.parent.node)) return {};
  const [start, end] = [lines.positionAt(block.node.start), lines.positionAt(block.node.end)];
  return { fromLine: start.line, fromColumn: start.column, toLine: end.line, toColumn: end.column - 1 };
}

/** The context for the value that a name gets. */
export function contextOfValue(target: Node | string | undefined, context: Context): Context {
  const name = typeof target === 'string' ? target : is(target, 'Identifier') ? target.name : '';
  return isSecretName(name) ? { ...context, isSecret: true } : context;
}

/** A class and its base class can each have a private field of one name. */
export function classOfPrivate(key: Node, at: Path): Facts {
  const declares = (member: Node): boolean => 'key' in member && keyOf(member.key as Node) === keyOf(key);
  const body = is(key, 'PrivateName') ? closest(at, (node) => is(node, 'ClassBody') && node.body.some(declares)) : undefined;
  return body === undefined ? {} : { block: body.node.start + 1 };
}
