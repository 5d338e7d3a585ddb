// Installs the records that take their source location from the stack: stalls, handles, closed connections and second answers.

import type { LaunchContract } from '../../../model/contract/launch.ts';
import { installEmitters } from '../../sources/emitters.ts';
import type { StallDetector } from '../../tasks/stallDetector.ts';
import type { Loading } from '../../loading/installLoading.ts';
import type { ErrorSites } from '../marks/failureMarks.ts';
import type { Spelling } from '../messages/names/nameTexts.ts';
import { ownerOf } from '../messages/socketIdentity.ts';
import { dataProperty } from '../messages/transferList.ts';
import { Duties } from '../hangs/duties.ts';
import { stateOfChild } from '../hangs/obstacleStates.ts';
import type { Obstacles } from '../hangs/obstacles.ts';
import { watchResponses } from '../hangs/watchResponses.ts';
import { getSymbolProperty } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Watchdog } from '../../recording/mapping.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { Things } from '../history/history.ts';
import { followDatagramServers } from './datagramServers.ts';
import type { HandleOrigins } from './handleOrigins.ts';
import { followHandles } from './handleOrigins.ts';
import { OpenHandles } from './openHandles.ts';
import { type WatchedAnswers, watchAnswers } from '../requests/secondResponses.ts';
import { sampleStalls } from '../eventLoop/stallStacks.ts';
import { UserStacks } from '../../resources/userStacks.ts';
import { WorkOrigins } from '../calls/workOrigins.ts';

interface StackDependencies {
  readonly contract: LaunchContract;
  readonly recorder: Recorder;
  readonly resources: AsyncResources;
  readonly stallDetector: StallDetector;
  readonly loading: Loading | undefined;
  readonly obstacles: Obstacles;
  /** Undefined if no names are recorded. */
  readonly spelling: Spelling | undefined;
  readonly watchdog: Watchdog | undefined;
}

export interface StackRecords extends WatchedAnswers {
  readonly handles: OpenHandles;
  readonly things: Things;
  readonly workOrigins: WorkOrigins;
  readonly sites: ErrorSites;
  readonly onConnectionEnd: OnConnectionEnd;
  /** See `installEmitters`. */
  setWrappers(isInPlace: boolean): void;
  /** The line of the user's code that is running, or that is `depth` calls further out; 0 if it is unknown, or if too many were requested with this key. */
  currentSite(key: string, depth: number): number;
  /** The same, with a larger budget. */
  siteOfFileAccess(): number;
}

/** `key`: see `tcpIdentity`. */
type OnConnectionEnd = (handle: object, key: string) => void;

interface ReadableState {
  readonly ended: boolean;
  readonly errored: unknown;
}

/** Undefined if stacks can't be read. */
export function installStacks(dependencies: StackDependencies): StackRecords | undefined {
  const { contract, recorder, resources, stallDetector, loading, obstacles, spelling, watchdog } = dependencies;
  if (loading?.places === undefined) return undefined;
  const stacks = new UserStacks(recorder, loading.places);
  const handles = new OpenHandles(recorder, stacks, followDatagramServers(loading.registerPatch));
  const origins = followHandles(resources, stacks, handles);
  resources.onInit(['PROCESSWRAP'], (_asyncId, _type, handle) => {
    const frame = origins.get(handle)?.[0];
    obstacles.watch(handle, () => stacks.siteOf(frame), stateOfChild);
  });
  watchResponses(obstacles, stacks);
  obstacles.duties = new Duties(recorder, stacks);
  const things = new Things(recorder, stacks);
  const workOrigins = new WorkOrigins(recorder, stacks, resources);
  const setWrappers = installEmitters({ contract, recorder, stacks, obstacles, things, workOrigins, loading, spelling });
  const answers = watchAnswers(recorder, stacks, loading.registerPatch);
  stallDetector.listener = watchdog && sampleStalls(watchdog, contract, recorder, stacks);
  const captureAccess = stacks.createCapture(200, 20e6);
  return {
    handles,
    things,
    workOrigins,
    sites: stacks.sites,
    ...answers,
    setWrappers,
    currentSite: followCallers(stacks),
    siteOfFileAccess: () => stacks.siteOf(captureAccess(1)?.[0]),
    onConnectionEnd: recordConnectionEnds(recorder, stacks, origins),
  };
}

/** Further keys share one budget. */
const maxBudgets = 200;
/** Further budgets are smaller, because many keys usually contain ids. */
const maxLargeBudgets = 30;

function followCallers(stacks: UserStacks): StackRecords['currentSite'] {
  const captures = new Map([['', stacks.createCapture()]]);
  return (key, depth) => {
    if (!captures.has(key) && captures.size < maxBudgets)
      captures.set(key, captures.size <= maxLargeBudgets ? stacks.createCapture(10, 250e6) : stacks.createCapture(2, 2e9));
    return stacks.siteOf((captures.get(key) ?? captures.get('')!)(depth + 1)?.at(-1));
  };
}

/** Records which code closes a TCP connection first, and the clients that fail because of it. */
function recordConnectionEnds(recorder: Recorder, stacks: UserStacks, origins: HandleOrigins): OnConnectionEnd {
  const capture = stacks.createCapture();
  return (handle, key) => {
    const socket = ownerOf(handle);
    const state = dataProperty(socket, '_readableState') as ReadableState;
    const local = portBefore(key, key.indexOf('>'));
    const remote = portBefore(key, key.length);
    const code = failureOf(socket, state);
    // Only this direction, because it is normal for a server that clients go away.
    if (dataProperty(socket, 'server')) {
      if (code === undefined && !state.ended)
        recorder.observe('connectionClosed', stacks.siteOf(capture()?.[0]), { serverPort: local, clientPort: remote });
    } else if (code !== undefined) {
      recorder.observe('connectionFailed', stacks.siteOf(origins.get(handle)?.[0]), {
        serverPort: remote,
        clientPort: local,
        errorCode: code,
      });
    }
  };
}

function portBefore(key: string, end: number): number {
  return Number(key.slice(key.lastIndexOf(':', end) + 1, end));
}

/** The error code that the program gets because the peer has closed the connection. */
function failureOf(socket: unknown, { errored, ended }: ReadableState): string | undefined {
  const code = dataProperty(errored, 'code');
  // `fetch` also destroys idle connections with an error.
  if (code === 'ECONNRESET' || code === 'EPIPE' || code === 'UND_ERR_SOCKET') return isIdleInFetch(socket as object) ? undefined : code;
  // `node:http` reports "socket hang up" and "aborted" on the request and the response, not on the socket.
  const response = dataProperty(dataProperty(socket, '_httpMessage'), 'res');
  return ended && (response === null || dataProperty(response, 'complete') === false) ? 'ECONNRESET' : undefined;
}

function isIdleInFetch(socket: object): boolean {
  const client = getSymbolProperty(socket, 'client');
  if (typeof client !== 'object' || client === null) return false;
  return getSymbolProperty(client, 'pending index') === getSymbolProperty(client, 'running index');
}
