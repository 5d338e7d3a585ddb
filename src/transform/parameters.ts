// Recognizes the role of a function by what it does with its parameters: a request handler, or a callback that gets an error first.

import { hasWord, isWord, wordsOf } from '../model/words.ts';
import { forEachChild } from './children.ts';
import { lastSegment } from './names.ts';
import type { FunctionNode } from './syntax.ts';
import { type FunctionParts, is, type Node } from './syntax.ts';

const takesHandler = /^(?:get|post|put|patch|delete|all|use|create(?:Secure)?Server)$/;
/** Captures `res` in `res.end(`. The pattern starts at the dot, because trying it at each word is slow. */
const responseMember = /\.(?=(?:writeHead|setHeader|statusCode|sendStatus)\b|(?:status|json|redirect|end)\()(?<=(?<![\w$.])([\w$]+)\.)/g;
const takesNodeCallback =
  /^(?:(?:read|write|append|copy)File|readdir|l?stat|access|mkdir|rm|unlink|rename|exec(?:File)?|pbkdf2|scrypt|randomBytes|g(?:un)?zip|lookup|pipeline)$/;

/** The parameter that may be the response to a request. */
export function responseOf(node: FunctionNode, parent: Node, source: string): string | undefined {
  if (node.params.length < 2 || node.params.length > 4) return undefined;
  const names = node.params.map((each) => (is(each, 'Identifier') ? each.name : '?'));
  const isRequest = (each = ''): boolean => each === '_' || isWord(each, 'request');
  // In Express, an error can come first.
  const at = isWord(names[0]!, 'error') || (names.length === 4 && !isRequest(names[0])) ? 1 : 0;
  const response = isRequest(names[at]) && isWord(names[at + 1] ?? '', 'response') ? names[at + 1] : undefined;
  const name = names[names.length === 4 ? 2 : 1]!;
  if (response !== undefined || name === '?') return response;
  if (isRoute(node, parent)) return name;
  const text = source.slice(node.start, node.end);
  return text.search(responseMember) >= 0 && [...text.matchAll(responseMember)].some(([, owner]) => owner === name) ? name : undefined;
}

function isRoute(node: Node, parent: Node): boolean {
  if (!is(parent, 'CallExpression') || parent.callee === node) return false;
  const [first] = parent.arguments;
  return (is(first, 'StringLiteral') && first.value === 'request') || takesHandler.test(lastSegment(parent.callee)?.name ?? '');
}

/** `callee`: the function that gets the callback. */
export function isErrorFirst({ params: [first, result], body }: FunctionParts, callee: string): boolean {
  if (!is(first, 'Identifier')) return false;
  if (takesNodeCallback.test(callee) || (hasWord(first.name, 'error') && wordsOf(first.name).length === 1)) return true;
  // `if (problem) return reject(problem);`
  const check = is(body, 'BlockStatement') ? body.body[0] : undefined;
  if (!is(check, 'IfStatement') || !is(check.test, 'Identifier') || check.test.name !== first.name) return false;
  const last = is(check.consequent, 'BlockStatement') ? check.consequent.body.at(-1) : check.consequent;
  const ends = (result !== undefined && is(last, 'ReturnStatement')) || last?.type === 'ThrowStatement';
  const rejects = (user: Node): boolean => is(user, 'CallExpression') && lastSegment(user.callee)?.name === 'reject';
  return usersOf(first.name, { body: check.consequent }).some((user) => ends || rejects(user));
}

/** The parents of the identifiers with a name in a body. */
export function usersOf(name: string, { body }: Pick<FunctionParts, 'body'>): readonly Node[] {
  const users: Node[] = [];
  const visit = (parent: Node): void =>
    forEachChild(parent, (node) => (is(node, 'Identifier') ? node.name === name && users.push(parent) : visit(node)));
  if (body) visit(body);
  return users;
}
