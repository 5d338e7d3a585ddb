// Cleanups: code that runs between a `return` and the end of its function, such as a `finally` block or the disposal of a resource.
//
// Under a debugger, no `finally` around the body ends the task. So a `return` names the innermost cleanup, and each cleanup passes it on:
//
//   try {            return X;          } finally { …                  }
//         o(c,id);   return u(c,id,X);                 ;z(c,id,outerId)

import type { Node } from './syntax.ts';
import type { Scope, Walk } from './walk.ts';

/** The texts are empty unless they are for an async function under a debugger. */
export interface Cleanup {
  /** To insert at the start of the protected code. */
  readonly start: string;
  /** To call after the protected code was visited. @returns the text to insert at the end of the cleanup */
  end(): string;
}

export function beginCleanup({ start: id }: Node, scope: Scope, { isDebugged, probes }: Walk): Cleanup {
  const { task, cleanup: outer } = scope;
  if (!isDebugged || task === null || !scope.isAsyncFunction) return { start: '', end: () => '' };
  scope.cleanup = id;
  return {
    start: probes.statement('o', task, id),
    end: () => {
      scope.cleanup = outer;
      return `;${probes.statement('z', task, id, outer)}`;
    },
  };
}

/** Inserts `try{ … }finally{r(c)}` around code that can suspend while it is left. `visit` visits that code. */
export function resumeAfter(node: Node, scope: Scope, walk: Walk, visit: () => void): void {
  const brace = node.type === 'BlockStatement' ? 1 : 0;
  const cleanup = beginCleanup(node, scope, walk);
  walk.edits.insert(node.start + brace, `try{${cleanup.start}`);
  visit();
  walk.edits.insert(node.end - brace, `}finally{${walk.probes.statement('r', scope.task!)}${cleanup.end()}}`);
}
