// The secret with which all runs of a user on this machine hash the keys of their messages, so that these runs can be merged.

import { linkSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { temporaryPathOf } from '../../ownFiles/ownNames.ts';
import { makeSecret } from '../system/secret.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** `folder`: one that only the user can write. Without it, or if it is read-only, the secret is a new one. */
export function linkSecretIn(folder: string | null): string {
  if (folder === null) return makeSecret();
  const file = join(folder, 'link-secret');
  const read = (): string | null => valueOrNull(() => readFileSync(file, 'latin1')) || null;
  const known = read();
  if (known !== null) return known;
  const [secret, draft] = [makeSecret(), temporaryPathOf(file)];
  // Of several runs that start at once, the first link wins, and no run reads half a secret.
  valueOrNull(() => {
    writeFileSync(draft, secret, { mode: 0o600 });
    linkSync(draft, file);
  });
  valueOrNull(() => removeOwn(draft));
  return read() ?? secret;
}
