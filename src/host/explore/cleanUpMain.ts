// The process that ends the runs of an exploration and deletes their copies, if the command was killed before it could do so.
// It also deletes the temporary folder of a recording of the library.

import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { killLeftovers } from './leftovers.ts';

/** A process can start another one while it is being found. One that hangs in the kernel never ends. */
const maxRounds = 100;
const folder = process.argv[2]!;

for (let round = 0; round < maxRounds && killLeftovers(folder) > 0; round++);
removeOwn(folder);
