// Reads the bodies of GraphQL over HTTP, which sends queries with POST too, and reports errors with the status 200.

import { attempt } from '../../model/attempt.ts';

/** Strings and comments are tokens too, because they can contain braces and keywords. */
const token = /"""(?:\\"""|[\s\S])*?(?:"""|$)|"(?:\\.|[^"\\])*"?|#[^\n\r]*|[@$]?\w+|[{}()]/g;

/** Whether the body asks only for queries or subscriptions. False if that is unknown, as for the hash of a persisted operation. */
export function asksOnlyForQueries(body: Buffer): boolean {
  const requests = itemsOf(body);
  return requests.length > 0 && requests.every(isQuery);
}

/** Whether the body is a result of GraphQL with errors. */
export function hasErrors(body: Buffer): boolean {
  const isError = (error: unknown): boolean => typeof Object(error).message === 'string';
  return itemsOf(body).some(({ errors }) => Array.isArray(errors) && errors.some(isError));
}

/** A batch has several. */
function itemsOf(body: Buffer): readonly Readonly<Record<string, unknown>>[] {
  const json: unknown = attempt(() => JSON.parse(body.toString()));
  return json === undefined ? [] : [json].flat().map((item) => Object(item));
}

function isQuery({ query, operationName }: Readonly<Record<string, unknown>>): boolean {
  if (typeof query !== 'string') return false;
  const operations = headsOf(query).filter(([keyword]) => keyword !== 'fragment');
  const chosen = operationName ? operations.filter(([, name]) => name === operationName) : operations;
  return chosen.length > 0 && chosen.every(([keyword = 'query']) => keyword === 'query' || keyword === 'subscription');
}

/** For each definition of a document: the words before its selections, without its variables. O(length). */
function headsOf(document: string): readonly (readonly string[])[] {
  const heads: string[][] = [];
  let head: string[] = [];
  let depth = 0;
  for (const [text] of document.matchAll(token)) {
    if (text === '{' && depth === 0) {
      heads.push(head);
      head = [];
    }
    if (text === '{' || text === '(') depth++;
    else if (text === '}' || text === ')') depth--;
    else if (depth === 0 && /^\w/.test(text)) head.push(text);
  }
  return heads;
}
