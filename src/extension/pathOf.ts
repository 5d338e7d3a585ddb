// The path of a file of the editor, in the spelling that programs and traces have.

import { spellPath } from '../host/system/paths.ts';

export function pathOf({ fsPath }: { readonly fsPath: string }): string {
  return spellPath(fsPath);
}
