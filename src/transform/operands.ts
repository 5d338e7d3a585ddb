// Writes an expression as an operand of a probe: `a.b[c]` becomes `[a,["b"],[c]]`, which the tracer follows without running getters.

import { escapeNonAscii } from './editList.ts';
import { closest, type Path } from './paths.ts';
import { canRead } from './probePlaces.ts';
import { bindingOf } from './scopes.ts';
import { lastNameOfNode, receiverOf } from './sharedState/flows.ts';
import { is, type Node, unwrap } from './syntax.ts';

export function literalOperand(value: string | number): string {
  return `[${escapeNonAscii(JSON.stringify(value))}]`;
}

/**
 * Undefined if the expression can't be evaluated at `at` without side effects.
 * @param mayBeSkipped - the program itself may not evaluate the expression, so its operand must not throw either
 * @param readsGlobals - a global may be read too, although that can run a getter
 */
export function operandOf(
  expression: Node | undefined,
  at: Path,
  mayBeSkipped: boolean = false,
  readsGlobals: boolean = false,
): string | undefined {
  const node = expression && unwrap(expression);
  const inner = (part: Node | undefined, isOptional: boolean = false): string | undefined =>
    operandOf(part, at, mayBeSkipped || isOptional, readsGlobals);
  if (is(node, 'ThisExpression')) return mayBeSkipped && mayPrecedeSuper(at) ? undefined : '[this]';
  if (is(node, 'StringLiteral', 'NumericLiteral')) return literalOperand(node.value);
  if (is(node, 'Identifier')) {
    const isReadableGlobal = readsGlobals && !mayBeSkipped && bindingOf(node.name, at) === undefined;
    return isReadableGlobal || canRead(node.name, at, mayBeSkipped) ? `[${escapeNonAscii(node.name)}]` : undefined;
  }
  if (is(node, 'CallExpression') && lastNameOfNode(node.callee) === 'get')
    return memberOperand(inner(receiverOf(node.callee)), inner(node.arguments[0]));
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression')) return undefined;
  const [name, isOptional] = [lastNameOfNode(node), node.type === 'OptionalMemberExpression'];
  if (!name.startsWith('#'))
    return memberOperand(inner(node.object), node.computed ? inner(node.property, isOptional) : literalOperand(name));
  const isOwnField = is(node.object, 'ThisExpression') && !mayBeSkipped && !isOptional && isPrivateField(name, at);
  return isOwnField ? `[this.${escapeNonAscii(name)}]` : undefined;
}

function mayPrecedeSuper(at: Path): boolean {
  return closest(at, (node) => is(node, 'ClassMethod') && node.kind === 'constructor') !== undefined;
}

export function memberOperand(object: string | undefined, key: string | undefined): string | undefined {
  return object && key && `${object.slice(0, -1)},${key}]`;
}

/** One operand for each part of a key such as `user:${id}`. */
export function keyOperands(key: Node, at: Path): readonly (string | undefined)[] {
  const node = unwrap(key);
  const ofParts = (parts: readonly Node[]) => parts.flatMap((part) => keyOperands(part, at));
  if (is(node, 'BinaryExpression') && node.operator === '+') return ofParts([node.left, node.right]);
  if (is(node, 'ObjectExpression') && node.properties.length > 0) return ofParts(node.properties);
  if (is(node, 'ObjectProperty')) return ofParts([node.value]);
  if (is(node, 'TemplateLiteral'))
    return [literalOperand(node.quasis.map(({ value }) => value.cooked).join()), ...ofParts(node.expressions)];
  if (is(node, 'CallExpression') && node.arguments.length > 0 && /^(?:join|resolve|String)$/.test(lastNameOfNode(node.callee))) {
    return ofParts(node.arguments);
  }
  return [operandOf(node, at)];
}

/** Unlike a private accessor, a private field can be read without running code. `name` starts with `#`. */
export function isPrivateField(name: string, at: Path): boolean {
  const body = closest(at, (node) => is(node, 'ClassBody'))?.node;
  return is(body, 'ClassBody') && body.body.some((member) => is(member, 'ClassPrivateProperty') && lastNameOfNode(member.key) === name);
}
