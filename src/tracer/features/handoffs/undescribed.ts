// Lists the well-known packages for queues, brokers, remote calls and pools that have no description. A trace names those that were loaded.

// biome-ignore format: a list
export const undescribedPackages: ReadonlySet<string> = new Set([
  'agenda', '@hokify/agenda', 'bee-queue', 'bree', 'node-resque', '@temporalio/client', '@temporalio/worker', '@google-cloud/tasks',
  '@confluentinc/kafka-javascript', '@platformatic/kafka', 'node-rdkafka', 'kafka-node', 'rabbitmq-client', 'rhea', '@stomp/stompjs',
  '@google-cloud/pubsub', '@azure/service-bus', '@azure/event-hubs', '@azure/storage-queue', 'pulsar-client', 'nsqjs', 'zeromq',
  'moleculer', 'thrift', 'jayson', 'comlink', 'uWebSockets.js',
  'workerpool', 'threads', 'poolifier',
]);
