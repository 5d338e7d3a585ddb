// Deletes a file of the tracer without an effect on the program's own calls of `fs`.

import { removeOwnFile } from '../../ownFiles/ownFiles.ts';
import { preserveStatValues } from './fstatUnobserved.ts';

/** @throws like {@link removeOwnFile} */
export function removeUnobserved(path: string): void {
  preserveStatValues(() => removeOwnFile(path));
}
