// Tells the launcher the fingerprints of the secrets in this thread's environment, so that it can mask the output that it quotes.
//
// Node.js reports no change of `process.env`, and the thread can be killed at any time. So the environment is read before a text leaves
// the thread. A listener for `exit` would be visible to the program.

import { join } from 'node:path';
import { isMainThread, MessagePort } from 'node:worker_threads';
import { attempt } from '../model/attempt.ts';
import { secretsFileName } from '../model/schedule/contract.ts';
import { encodeFingerprints } from '../model/texts/fingerprints.ts';
import { learnSecrets } from '../model/texts/secrets.ts';
import { intercept } from '../tracer/base/patch.ts';
import { beforeSpawn, environmentOf } from './children/passOn.ts';
import { findOwner } from './findOwner.ts';
import type { Internals, Methods } from './internals.ts';
import { openSharedLog } from './sharedLog.ts';

/** A reading takes longer than a write. So only the first writes all have one. */
const firstWrites = 256;
const writesPerLaterReading = 16;

/** Call it before the functions for files and streams are replaced. */
export function reportSecrets(internals: Internals, folder: string): void {
  const log = openSharedLog<string>(internals, join(folder, secretsFileName));
  const ownEnvironment = process.env;
  // It throws if the program has broken a built-in function, which must not fail the program's call.
  const report = (environment = ownEnvironment): void =>
    attempt(() => {
      for (const spellings of learnSecrets(environment)) log(encodeFingerprints(spellings));
    });

  report();
  let writes = 0;
  beforeWrite(internals, () => {
    if (++writes <= firstWrites || writes % writesPerLaterReading === 0) report();
  });
  for (const name of ['reallyExit', '_fatalException']) beforeCall(process, name, () => report());
  beforeSpawn(internals, (spawned) => {
    report(environmentOf(spawned));
    return true;
  });
}

/** For the standard output and error, and for the pipes and ports through which a test reports to its runner. */
export function beforeWrite({ binding }: Internals, listener: () => void): void {
  const pipe = (binding('pipe_wrap').Pipe as Methods).prototype as object;
  for (const name of ['writeBuffer', 'writeUtf8String', 'writev']) beforeCall(findOwner(pipe, name)!, name, listener);
  for (const name of ['writeBuffer', 'writeString']) beforeCall(binding('fs'), name, (fd) => (fd === 1 || fd === 2) && listener());
  if (!isMainThread) beforeCall(MessagePort.prototype, 'postMessage', listener);
}

function beforeCall(owner: object, name: string, listener: (firstArgument: unknown) => unknown): void {
  intercept(owner, name, (original, self, args) => {
    listener(args[0]);
    return Reflect.apply(original, self, args);
  });
}
