// Guesses from the name of a function whether its callers need to wait for it.

import { wordsOf } from '../../model/wordsOf.ts';

export type Purpose = 'pause' | 'assertion' | 'background' | 'setup' | 'change' | 'unknown';

/** For the words of the object and the method, as in `user db.save all`. The first match decides. */
const purposes: readonly (readonly [Purpose, RegExp])[] = [
  // Compiled to CommonJS, `import { setTimeout as sleep }` loses its alias.
  ['pause', /^\.(?:sleep|delay|pause|wait|backoff|set timeout)$/],
  ['assertion', /\.(?:rejects|does not reject|throws async|to be|to equal|to throw|to match|to have)\b/],
  ['background', /\.(?:main|start|run|listen|serve|watch|poll|monitor|pump|drain|consume|schedule|prefetch|preload|warm|refresh)\b/],
  ['background', /\b(?:background|loop|next|queue|later|heartbeat|worker|cache|log|logger|audit|track|metrics?|analytics|telemetry)\b/],
  ['setup', /\.(?:connect|init|initialize|load|open|setup|set up|prepare|seed|login)\b/],
  ['change', /\.(?:save|insert|update|upsert|create|persist|store|commit|rollback|remove|delete|migrate|upload|validate|verify)\b/],
  ['change', /\.(?:query|authorize|authenticate|require)\b/],
  [
    'change',
    /\.(?:charge|deposit|withdraw|transfer|reserve|write file|copy file|mkdir|rename)\b|\b(?:db|database|store|repo|repository)\./,
  ],
];

export function purposeOf(name: string): Purpose {
  const start = name.lastIndexOf('.') + 1;
  const words = `${wordsOf(name.slice(0, start))}.${wordsOf(name.slice(start))}`;
  return purposes.find(([, pattern]) => pattern.test(words))?.[0] ?? 'unknown';
}

/** Whether a line of output says that work is complete. */
export function announcesEnd(output: string): boolean {
  return /\b(?:done|finished|completed?|success(?:ful|fully)?|processed|saved|sent|written|imported)\b/i.test(output);
}
