// Records what tells that a later thread is the same node: the addresses of its servers, and the title of its process.

import { isMainThread } from 'node:worker_threads';
import type { FieldsOf } from '../../../model/facts/observations.ts';
import { maskSecrets, maskText } from '../../../model/texts/secrets.ts';
import { dataProperty } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import { readTitle } from '../../recording/describeThread.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import type { Address } from '../../sources/topics.ts';
import { isIdentifier } from '../messages/names/nameTexts.ts';
import { formatAddress } from '../messages/socketIdentity.ts';

const maxTitleLength = 40;
const maxAddresses = 100;

interface ServerHandle {
  getsockname?(into: Address): number;
}

export const identity: Feature = {
  name: 'titles and addresses',
  level: 'watch',
  start: followIdentity,
};

function followIdentity({ recorder, contract }: Tracer): Listening {
  const addresses: FieldsOf<'listening'>[] = [];
  const withOwnPort = new WeakSet<object>();
  const initialTitle = readTitle();
  let title: unknown = initialTitle;
  const record = (isRepeated: boolean): void => {
    for (let at = 0; isRepeated && at < addresses.length; at++) recorder.observe('listening', 0, addresses[at]!);
    const before = isRepeated ? initialTitle : title;
    if (contract.recordsNames && isMainThread) title = readTitle();
    if (title !== before && typeof title === 'string' && title.length <= maxTitleLength)
      recorder.observe('processTitle', 0, { title: maskText(title) });
  };
  // The launcher of a cluster puts the title before this very line. In the midst of the program's code, no regular expression may match.
  const recordBeforeOutput = (): void => {
    const now = title === initialTitle ? readTitle() : title;
    if (now === title || typeof now !== 'string' || !isIdentifier(now, now.includes('-') || now.includes(':') ? 0 : 1)) return;
    title = now;
    recorder.observe('processTitle', 0, { title: maskSecrets(now) });
  };
  const isCommand = contract.start !== undefined && contract.recordsNames && isMainThread;
  return {
    ...(isCommand && { consoleWriting: recordBeforeOutput, outputWritten: recordBeforeOutput }),
    listenCalled(server, options) {
      const port = dataProperty(options, 'port');
      if (port && port !== '0') withOwnPort.add(server);
      else withOwnPort.delete(server);
    },
    serverListening(server) {
      if (addresses.length === maxAddresses) return refuse('details');
      const path = dataProperty(server, '_pipeName');
      const handle = dataProperty(server, '_handle') as ServerHandle;
      const bound: Address = {};
      if (typeof path !== 'string') handle.getsockname?.(bound);
      // A cluster gives all its workers the same port, and a handle with its own `close`.
      const isAssigned = bound.port !== undefined && !Object.hasOwn(handle, 'close') && !withOwnPort.has(server);
      const address = typeof path === 'string' ? path : bound.port === undefined ? '' : formatAddress(bound);
      if (address === '') return;
      addresses[addresses.length] = { address, isAssigned };
      recorder.observe('listening', 0, { address, isAssigned });
    },
    checkpoint: () => record(true),
    afterActivity: () => record(false),
    beforeEnd: () => record(false),
  };
}
