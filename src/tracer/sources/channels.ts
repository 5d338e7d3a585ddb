// The source of the events of the channels between a process and its children.

import type { ChildProcess } from 'node:child_process';
import { childProcess } from '../base/nodeModules.ts';
import { observe, observeInstance } from '../base/patch.ts';
import { getSymbolProperty } from '../base/properties.ts';
import type { Feature } from './feature.ts';
import { topicOf } from './topics.ts';

interface Channel {
  readonly bytesRead: number;
  readonly writeQueueSize: number;
}

const name = 'IPC channels';

export const channelSource: Feature = {
  name,
  level: 'watch',
  start() {
    observe<ChildProcess>(name, childProcess.ChildProcess.prototype, 'spawn', {
      after(child) {
        if (child.pid === undefined) return;
        observeChannel(child, child.pid, true);
        topicOf('childSpawned').publish(child, child.pid);
      },
    });
    // The child's end of its channel is created before the tracer starts.
    observeChannel(process, process.pid, false);
  },
};

function observeChannel(owner: object, pid: number, isParent: boolean): void {
  const channel = channelOf(owner);
  if (channel === undefined) return;
  topicOf('channelOpened').publish(channel, pid, isParent);
  observeInstance(name, channel, 'onread', { before: () => topicOf('channelRead').publish(channel, owner) });
}

/** `owner` is a child process, or `process`. */
export function channelOf(owner: object): Channel | undefined {
  const channel = getSymbolProperty(owner, 'kChannelHandle');
  return typeof channel === 'object' && channel !== null ? (channel as Channel) : undefined;
}
