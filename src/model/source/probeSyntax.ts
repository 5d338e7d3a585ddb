// The two ways to write a probe in source code: as a call, or in a form at which a debugger never stops.

import { runtimeGlobal as G } from '../contract/launch.ts';

export interface ProbeSyntax {
  /** The text before a value that the probe receives and returns. `)` follows the value. */
  open(name: string, ...ids: readonly (string | number)[]): string;
  /** Like `open`, for the subject of `for await`. If that is not iterable, V8's error must not name the probe. */
  openLoop(task: string, site: string | number): string;
  /** A probe without a value, as a statement without its semicolon. */
  statement(name: string, ...ids: readonly (string | number)[]): string;
}

/** `s(task,site,X)` */
export const callSyntax: ProbeSyntax = {
  open: (name, ...ids) => `${G}.${name}(${ids.map((id) => `${id},`).join('')}`,
  openLoop: (task, site) => `(${G}?.f)(${task},${site},`,
  statement: (name, ...ids) => `${G}.${name}(${ids.join()})`,
};

/**
 * `((s[task][site])=X)`: V8 can stop at every call, but not at an assignment inside an expression. Without the inner parentheses, it
 * would name anonymous functions in `X` after the target.
 */
export const debugSyntax: ProbeSyntax = {
  open: (name, ...ids) => `((${debugProbe(name, ids)})=`,
  openLoop: (task, site) => debugSyntax.open('f', task, site),
  statement: (name, ...ids) => withoutStop(`${debugProbe(name, ids)}=null`),
};

export function debugProbe(name: string, ids: readonly (string | number)[]): string {
  return `${G}.d.${name}${ids.map((id) => `[${id}]`).join('')}`;
}

/**
 * A statement that evaluates an expression whose value is null. V8 stops at other statements, but not at a class declaration.
 * A default constructor would attract the breakpoints of its line. This one, which never runs, has no place to stop there: it doesn't
 * return, and V8 puts an optional chain at offset 0 of the script.
 */
export function withoutStop(expression: string): string {
  return `{class ${G}_ extends(${expression}){constructor(){for(;;)while(${G}?.d);}}}`;
}
