// Names an open handle within a sentence.

import type { HandleKind } from '../../model/kinds/handleKinds.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { OpenHandle } from './openHandles.ts';

const labels: Readonly<Record<HandleKind, TranslatableText>> = {
  server: translatableText('a server'),
  worker: translatableText('a worker'),
  child: translatableText('a child process'),
  watcher: translatableText('a file watcher'),
  stdin: translatableText('a reader of stdin'),
  socket: translatableText('a socket'),
  port: translatableText('a message port'),
  interval: translatableText('an interval'),
  timeout: translatableText('a timeout'),
  connection: translatableText('a client connected to the server'),
};

const servicesByPort: ReadonlyMap<string, string> = new Map([
  ['3306', 'MySQL'],
  ['5432', 'PostgreSQL'],
  ['5672', 'AMQP'],
  ['6379', 'Redis'],
  ['9092', 'Kafka'],
  ['27017', 'MongoDB'],
]);

/** By port: the service whose commands were decoded there. */
const decodedServices = oncePerTrace(
  ({ commands = [], strings }) =>
    new Map(
      Array.from(
        Map.groupBy(commands, ({ peer }) => peer),
        ([peer, [{ service }]]) => [strings[peer].split(':').at(-1), service],
      ),
    ),
);

export function labelOf(trace: Trace, { kind, port, packageName }: Pick<OpenHandle, 'kind' | 'port' | 'packageName'>): TranslatableText {
  if (packageName) return translatableText('{0} of the package {1}', labelOf(trace, { kind, port }), packageName);
  if (port === '') return labels[kind];
  const service = decodedServices(trace).get(port) ?? servicesByPort.get(port);
  return translatableText('a connection to port {0}', service === undefined ? port : `${port} (${service})`);
}
