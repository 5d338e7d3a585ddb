// Records the creation of ports and broadcast channels, their messages, and transfers within the thread.

import { guarded } from '../../base/guard.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { isOpen } from '../../sources/ports.ts';
import { sharedBuffersOf } from '../../sources/sharedMemory.ts';
import { topicOf } from '../../sources/topics.ts';
import { defineEndpoint, noPorts } from './endpoints.ts';
import { linksOf } from './links.ts';
import { listenersOf } from './listeners.ts';
import { namesOf } from './names/naming.ts';
import { nameInValue } from './names/valueNames.ts';
import { asyncIdOf, Ports } from './ports.ts';
import { sendSitesOf } from './sendSites.ts';
import { describeThreadMessage, isForMainThread } from './threadMessages.ts';
import { transferredPorts } from './transferList.ts';
import { followOwnStdio, followParent, followWorkers } from './workerPorts.ts';
import { isStdioPort, recordStdio } from './workerStdio.ts';

export const portMessages: Feature = {
  name: 'the messages of ports',
  level: 'watch',
  start(tracer) {
    const { recorder, resources, launch } = tracer;
    const ports = new Ports(recorder, listenersOf(tracer));
    let channels = 0;
    followParent(ports, recorder);
    if (launch.givenStdio?.length) followOwnStdio(ports, resources.current(), launch.givenStdio, recorder);
    return {
      portCreated: (port) => ports.created(port),
      portReceiving(port, transferred, message) {
        if (!ports.receiving(port, transferred)) topicOf('unrecordedMessage').publish(port, message);
      },
      portClosed: (port) => ports.closed(port),
      messageChannelCreated({ port1, port2 }) {
        if (recorder.isSuppressed) return;
        ports.takeNewPorts();
        const key = `${workerThreads.threadId}.${++channels}`;
        ports.follow(port1, defineEndpoint(recorder, 'messagePort', `${key}a`));
        ports.follow(port2, defineEndpoint(recorder, 'messagePort', `${key}b`));
      },
      ...recordWorkers(ports, tracer),
      ...recordPosts(ports, tracer),
      ...followCopies(ports, tracer),
    };
  },
};

/** A message to a worker that has ended is recorded as a send on the port that the worker had. */
function recordWorkers(ports: Ports, tracer: Tracer): Listening {
  const [{ recorder }, names, sites] = [tracer, namesOf(tracer), sendSitesOf(tracer)];
  const follow = followWorkers(ports, recorder, sharedBuffersOf(tracer))!;
  const endpoints = new WeakMap<object, number | undefined>();
  return {
    workerCreated(worker, options) {
      follow(worker, options);
      endpoints.set(worker, ports.endpointOf(getSymbolProperty(worker, 'kPublicPort') as object));
    },
    postedToEndedWorker(worker, message) {
      const endpoint = endpoints.get(worker);
      if (endpoint === undefined) return;
      recorder.begin().send(recorder.now(), endpoint, 0, noPorts);
      sites.record(sites.current('port'));
      names?.record(names.orSender(nameInValue(message, names), endpoint), 0);
    },
  };
}

/** A send is recorded when the call has succeeded. The receiver can terminate a worker before that, so a worker first announces its message. */
function recordPosts(ports: Ports, tracer: Tracer): Listening {
  const [{ recorder }, names, memory, links] = [tracer, namesOf(tracer), sharedBuffersOf(tracer), linksOf(tracer)];
  const sites = sendSitesOf(tracer);
  const broadcasts = new WeakMap<object, number>();
  const endpointOf = (sender: object, isBroadcast: boolean): number | undefined =>
    isBroadcast ? broadcasts.get(sender) : (ports.endpointOf(sender) ?? ports.recognize(sender));
  const isAnnounced = (endpoint: number, value: unknown): boolean =>
    !workerThreads.isMainThread && (!ports.isThreadChannel(endpoint) || isForMainThread(value));
  /** Both return the message of the program. */
  const recordOfPort = (endpoint: number, timeNs: number, { 0: value, 1: transferList }: readonly unknown[]): unknown => {
    const code = ports.isThreadChannel(endpoint) ? describeThreadMessage(value, ports, recorder) : 0;
    const moving = transferredPorts(transferList);
    const moved = moving.length === 0 ? noPorts : ports.release(moving);
    const message = code === 0 ? value : dataProperty(value, 'value');
    memory?.sending(message);
    recorder.begin(moved.length * 2).send(timeNs, endpoint, code, moved);
    ports.takeNewPorts(); // Discards the ports that Node creates to transfer a stream.
    return message;
  };
  const recordOfBroadcast: typeof recordOfPort = (endpoint, timeNs, { 0: message }) => {
    // The order of two posts is certain only if the first returned before the second started, so the duration is recorded.
    const durationNs = Math.ceil(recorder.now() - timeNs);
    memory?.sending(message);
    recorder.begin().send(timeNs, endpoint, durationNs, noPorts);
    return message;
  };
  return {
    broadcastChannelCreated(channel) {
      ports.takeNewPorts();
      const port = getSymbolProperty(channel, 'kHandle');
      if (typeof port !== 'object' || port === null) return;
      // The name can be data, so channels are paired by a hash of it.
      const [hash, shown] = [links.keyOf(channel.name), names?.ofTopic('', channel.name) ?? ''];
      // The key contains a time at which the channel was open, because the `endpoint` record has none.
      const endpoint = defineEndpoint(recorder, 'broadcastChannel', `${Math.ceil(recorder.now())}#${hash} ${shown}`);
      broadcasts.set(channel, endpoint);
      ports.watchReceives(port, endpoint);
    },
    posting(sender, isBroadcast, value) {
      const endpoint = endpointOf(sender, isBroadcast);
      if (endpoint === undefined) return isStdioPort(sender);
      if (!isAnnounced(endpoint, value)) return true;
      const message = ports.isThreadChannel(endpoint) ? dataProperty(value, 'value') : value;
      if (names === undefined) recorder.announceMessage(endpoint, '');
      else guarded('messages', () => names.announce(names.orSender(nameInValue(message, names), endpoint), endpoint));
      sites.record(sites.current('port'), true);
      return true;
    },
    posted(sender, isBroadcast, args, calledNs, isSent) {
      const endpoint = endpointOf(sender, isBroadcast);
      if (endpoint === undefined) return isSent && recordStdio(sender, calledNs, args[0], recorder);
      if (!isSent) return isAnnounced(endpoint, args[0]) && recorder.announceMessage(0, '');
      const message = (isBroadcast ? recordOfBroadcast : recordOfPort)(endpoint, calledNs, args);
      if (isAnnounced(endpoint, args[0])) return true;
      sites.record(sites.current('port'));
      return names?.record(names.orSender(nameInValue(message, names), endpoint), 0);
    },
  };
}

/** The copy of a port keeps its endpoint. */
function followCopies(ports: Ports, { resources }: Tracer): Listening {
  return {
    copying: () => ports.takeNewPorts(),
    messageTaken(receiver) {
      // A BroadcastChannel has a port inside.
      const endpoint = ports.endpointOf(receiver) ?? ports.receiverOf(getSymbolProperty(receiver, 'kHandle') as object);
      if (endpoint !== undefined) ports.received(endpoint, ports.takeNewPorts());
    },
    cloned(options) {
      const copies = ports.takeNewPorts();
      const released = ports.release(transferredPorts(options));
      for (let at = 0; at < released.length && at < copies.length; at++) if (released[at] !== 0) ports.follow(copies[at]!, released[at]!);
    },
    // A port in another context has a prototype of its own, so only the async hook reports its messages.
    portMoved(original, port) {
      const endpoint = ports.release([original])[0]!;
      if (endpoint === 0) return;
      ports.follow(port, endpoint);
      const asyncId = asyncIdOf(port);
      const onCallback = (): void => {
        if (isOpen(port)) return void ports.receiving(port, []);
        resources.unwatch(asyncId);
        ports.closed(port);
      };
      resources.watch(asyncId, () => guarded('messages', onCallback));
    },
  };
}
