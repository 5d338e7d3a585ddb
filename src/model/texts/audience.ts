// Chooses between the terminal's and the editor's version of a sentence that has no translation.
//
// Advice differs between the two: the terminal names an option, and the editor a command or a setting.

/** The editor sets this variable when it shows the messages of a command line that it starts. The command line removes it. */
export const editorVariable = 'TRACE_CONCURRENCY_FOR_EDITOR';

type Audience = 'terminal' | 'editor';

let audience: Audience = 'terminal';

/** Call it before the first sentence is made. */
export function setAudience(chosen: Audience): void {
  audience = chosen;
}

export function currentAudience(): Audience {
  return audience;
}

export function forAudience(sentences: Readonly<Record<Audience, string>>): string {
  return sentences[audience];
}
