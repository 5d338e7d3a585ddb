// Schedules code in the event loop of another process, through its inspector.

import { isAlive } from '../runFolder/writers.ts';
import { signalProcess } from '../system/processes.ts';
import { listeningPorts } from './listeningPorts.ts';
import { type NodeProcess, readList } from './nodeProcess.ts';

const defaultPort = 9229;
const openTimeoutMs = 10_000;
const pollMs = 20;
const timeoutMs = 30_000;

interface Response {
  readonly id?: number;
  readonly error?: { readonly message: string };
  readonly result?: { readonly result: { readonly value?: unknown; readonly description?: string }; readonly exceptionDetails?: object };
}

interface InspectorClient {
  /** Rejects if the expression throws, the connection closes, or there is no answer in time. */
  evaluate(expression: string): Promise<unknown>;
  /** Never rejects. */
  disconnect(): Promise<unknown>;
}

/**
 * Connects only to a port that the kernel lists for this process. Closes the inspector afterwards, unless it was open before:
 * every user of the machine can connect to it.
 * @throws Error whose message is the reason, as a part of a sentence
 */
export async function runInProcess(target: NodeProcess, code: string): Promise<void> {
  const { pid } = target.identity;
  const options = [...readList(pid, 'environ').filter((variable) => variable.startsWith('NODE_OPTIONS=')), ...target.command].join(' ');
  if (/--inspect[-_]publish[-_]uid[= ](?!\S*http)/.test(options)) throw new Error('its inspector does not publish its address over HTTP');
  const address = configuredAddress(options);
  const wasOpen = listeningPorts(pid).own.includes(address.port);
  const port = wasOpen ? address.port : await openInspector(target, address);
  const client = await connectInspector(port).catch(() => {
    throw new Error(`expected its inspector on port ${port}, which ${wasOpen ? 'has another server' : 'is now open but does not answer'}`);
  });
  try {
    // The process could be a proxy for the inspector of another one. A blocked one doesn't answer, but must close its inspector later.
    if ((await client.evaluate('process.pid').catch(() => pid)) !== pid) throw new Error(`port ${port} leads to another process`);
    // If this closes the inspector, there is no answer.
    await client.evaluate(schedule(code, pid, !wasOpen)).catch(() => {});
  } finally {
    await client.disconnect();
  }
}

/** Closes the inspector twice: if the signal has interrupted running code, Node.js opens it again when the event loop next polls. */
function schedule(code: string, pid: number, closes: boolean): string {
  const close = closes ? 'process._debugEnd();' : '';
  return `if (process.pid === ${pid}) {
    const { setImmediate } = process.getBuiltinModule('node:timers');
    void setImmediate(() => setImmediate(() => { ${close} ${code} }));
    ${close}
  }`;
}

interface Address {
  readonly host: string;
  /** 0 for any free port. */
  readonly port: number;
}

/** Returns its port. */
async function openInspector({ identity, handlesSignal }: NodeProcess, { host, port }: Address): Promise<number> {
  const before = listeningPorts(identity.pid);
  if (!handlesSignal) throw new Error('it does not handle SIGUSR1, which opens the inspector');
  if (host !== '127.0.0.1') throw new Error(`its inspector would listen on ${host}, expected 127.0.0.1`);
  if (before.others.includes(port)) throw new Error(`another process uses port ${port}, which its inspector needs`);
  signalProcess(identity, 'SIGUSR1');
  for (const endMs = performance.now() + openTimeoutMs; performance.now() < endMs; ) {
    await new Promise((resume) => setTimeout(resume, pollMs));
    if (!isAlive(identity)) throw new Error('it has ended');
    const added = listeningPorts(identity.pid).own.filter((each) => !before.own.includes(each));
    if (added.length > 0) return added.includes(port) ? port : added[0]!;
  }
  // `process.title` overwrites the command line, and so hides the configured address.
  const exposed = listeningPorts(identity.pid).elsewhere.find((each) => !before.elsewhere.includes(each));
  if (exposed !== undefined)
    throw new Error(`it has opened port ${exposed}, but not on 127.0.0.1. If that is its inspector, it stays open: restart the process`);
  throw new Error('SIGUSR1 did not open its inspector. It handles the signal itself, or it is blocked and will open the inspector later');
}

/** Reads options such as `--inspect=9230` and `--inspect-port 0.0.0.0:9230`. */
function configuredAddress(options: string): Address {
  const option = /--(?:inspect(?:[-_]brk|[-_]wait)?=|(?:inspect|debug)[-_]port[= ])"?([^\s"]+)/g;
  const address = { host: '127.0.0.1', port: defaultPort };
  for (const [, value] of options.matchAll(option)) {
    const [, host, port] = /^(.*?)(?:(?:^|:)(\d+))?$/.exec(value!)!;
    if (host) address.host = host;
    if (port) address.port = Number(port);
  }
  return address;
}

/** A minimal client of the inspector protocol, which evaluates expressions. Rejects if there is no inspector on this port of 127.0.0.1. */
async function connectInspector(port: number): Promise<InspectorClient> {
  const list = await fetch(`http://127.0.0.1:${port}/json/list`, { redirect: 'error', signal: AbortSignal.timeout(timeoutMs) });
  const [{ id: target }] = (await list.json()) as [{ readonly id: string }];
  // Not the URL in the list, which could lead anywhere.
  const socket = new WebSocket(`ws://127.0.0.1:${port}/${encodeURIComponent(target)}`);
  await awaitEvent(socket, 'open', () => true);
  let lastId = 0;
  return {
    async evaluate(expression) {
      const id = ++lastId;
      socket.send(JSON.stringify({ id, method: 'Runtime.evaluate', params: { expression, returnByValue: true } }));
      const { result, error } = await awaitEvent(socket, 'message', (event) => {
        const response = JSON.parse((event as MessageEvent).data) as Response;
        return response.id === id ? response : undefined;
      });
      if (result === undefined || result.exceptionDetails !== undefined) throw new Error(error?.message ?? result?.result.description);
      return result.result.value;
    },
    disconnect() {
      socket.close();
      return awaitEvent(socket, 'close', () => true).catch(() => {});
    },
  };
}

/** Resolves to the first result of `read` that is not undefined. */
function awaitEvent<Value>(
  socket: WebSocket,
  type: 'open' | 'message' | 'close',
  read: (event: Event) => Value | undefined,
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('its inspector has closed the connection'));
    if (socket.readyState === WebSocket.CLOSED) fail();
    for (const end of ['close', 'error']) socket.addEventListener(end, fail);
    setTimeout(() => reject(new Error('its inspector does not answer')), timeoutMs).unref();
    socket.addEventListener(type, (event) => {
      const value = read(event);
      if (value !== undefined) resolve(value);
    });
  });
}
