// Schedules code in the event loop of another process, through its inspector.
//
// Every user of the machine can connect to an open inspector. So once the signal is sent, this code stays until the inspector is closed
// again, the process has ended, or the user gives up.

import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { addressOf } from '../../model/schedule/servers.ts';
import { isAlive } from '../runFolder/writers.ts';
import { signalProcess } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { planInspector } from './inspectorAddress.ts';
import { connectInspector, type InspectorClient } from './inspectorClient.ts';
import { type Address, listeningPorts } from './listeningPorts.ts';
import type { NodeProcess } from './nodeProcess.ts';

const loopback = '127.0.0.1';
const pollMs = 20;
/** A process that is not blocked opens and closes its inspector within this time. */
const patienceMs = 5000;

export interface Waiting {
  readonly cancelled: AbortSignal;
  /** Is called once, if the inspector is not closed again within a few seconds. */
  readonly onDelay?: (() => void) | undefined;
}

/**
 * Connects only to a port that the kernel lists for this process. Closes the inspector afterwards, unless it was open before.
 * @throws Error whose message is the reason, as a part of a sentence
 */
export async function runInProcess(target: NodeProcess, code: string, waiting: Waiting): Promise<void> {
  const { pid } = target.identity;
  const { port, risk } = planInspector(target);
  const before = listeningPorts(pid);
  const open = before.own.find((address) => address.port === port && [loopback, '0.0.0.0'].includes(address.host));
  if (open !== undefined) return runInOpenInspector(pid, open, code, waiting.cancelled);

  if (!target.handlesSignal) throw new Error('it does not handle SIGUSR1, which opens the inspector');
  if (risk !== null) throw new Error(risk);
  if (before.others.includes(port)) throw new Error(`another process uses port ${port}, which its inspector needs`);
  if (waiting.cancelled.aborted) throw new Error('cancelled');
  await new Visit(target, before.own, port, waiting).run(code);
}

async function runInOpenInspector(pid: number, { port }: Address, code: string, cancelled: AbortSignal): Promise<void> {
  const client = await connectInspector({ host: loopback, port }, cancelled).catch(() => {
    throw new Error(`expected its inspector on port ${port}, which has another server`);
  });
  try {
    // The process could be a proxy for the inspector of another one. A blocked one doesn't answer.
    if ((await client.evaluate('process.pid').catch(() => pid)) !== pid) throw new Error(`port ${port} leads to another process`);
    await client.evaluate(schedule(code, pid, '')).catch(() => {});
  } finally {
    await client.disconnect();
  }
}

/** If the signal has interrupted running code, Node.js opens the inspector again when the event loop next polls. So `close` runs twice. */
function schedule(code: string, pid: number, close: string): string {
  return `if (process.pid === ${pid}) {
    const { setImmediate } = process.getBuiltinModule('node:timers');
    void setImmediate(() => setImmediate(() => { ${close} ${code} }));
    ${close}
  }`;
}

/** Opens the inspector, uses it, and closes it. */
class Visit {
  readonly #target: NodeProcess;
  readonly #waiting: Waiting;
  readonly #port: number;
  /** The addresses of the process that are not its inspector. */
  readonly #ownServers: Set<string>;
  readonly #giveUp = new AbortController();
  #startMs = 0;
  #cancelledMs: number | undefined;
  #hasReportedDelay = false;

  constructor(target: NodeProcess, listening: readonly Address[], port: number, waiting: Waiting) {
    this.#target = target;
    this.#ownServers = new Set(listening.map(nameOf));
    this.#port = port;
    this.#waiting = waiting;
  }

  async run(code: string): Promise<void> {
    const { identity } = this.#target;
    const wakeups = countWakeups(identity.pid);
    this.#startMs = performance.now();
    const timer = setInterval(() => this.#checkPatience(), pollMs);
    signalProcess(identity, 'SIGUSR1');
    try {
      const { address, client } = await this.#awaitOpen(wakeups);
      const isExposed = address.host !== loopback;
      // If this closes the inspector, there is no answer.
      await client.evaluate(schedule(isExposed ? '' : code, identity.pid, 'process._debugEnd();')).catch(() => {});
      await this.#awaitClosed(address).finally(() => client.disconnect());
      if (isExposed) throw new Error(`its inspector listened on ${nameOf(address)}, expected 127.0.0.1, and was closed again`);
    } finally {
      clearInterval(timer);
    }
  }

  #checkPatience(): void {
    const nowMs = performance.now();
    if (this.#waiting.cancelled.aborted) this.#cancelledMs ??= nowMs;
    if (nowMs - (this.#cancelledMs ?? nowMs) > patienceMs) this.#giveUp.abort();
    if (this.#hasReportedDelay || nowMs - this.#startMs <= patienceMs) return;
    this.#hasReportedDelay = true;
    this.#waiting.onDelay?.();
  }

  async #awaitOpen(wakeups: string | null): Promise<{ readonly address: Address; readonly client: InspectorClient }> {
    const { identity } = this.#target;
    for (;;) {
      await sleep(pollMs);
      if (!isAlive(identity)) throw new Error('it has ended');
      const added = listeningPorts(identity.pid).own.filter((address) => !this.#ownServers.has(nameOf(address)));
      const address = added.find(({ port }) => port === this.#port) ?? added[0];
      if (this.#giveUp.signal.aborted) throw leftOpen(identity.pid, address ?? { host: loopback, port: this.#port });
      if (address === undefined) {
        const hasOwnHandler = this.#hasReportedDelay && wakeups !== null && wakeups === countWakeups(identity.pid);
        if (hasOwnHandler) throw new Error('it handles SIGUSR1 itself, so its inspector did not open');
        continue;
      }

      const client = await connectInspector(address, this.#giveUp.signal).catch(() => null);
      if (client !== null) return { address, client };
      // The program has opened a server of its own meanwhile.
      if (address.port !== this.#port && !this.#giveUp.signal.aborted) this.#ownServers.add(nameOf(address));
    }
  }

  async #awaitClosed(address: Address): Promise<void> {
    const { pid } = this.#target.identity;
    while (listeningPorts(pid).own.some((each) => nameOf(each) === nameOf(address))) {
      if (this.#giveUp.signal.aborted) throw leftOpen(pid, address);
      await sleep(pollMs);
    }
  }
}

function nameOf({ host, port }: Address): string {
  return addressOf(host, port);
}

function leftOpen(pid: number, address: Address): Error {
  const target = address.port === 0 ? `-p ${pid}` : nameOf(address);
  return new Error(
    `cancelled before its inspector was closed. The inspector may be open now or open later, and other users of this machine can then run code in the process. To close it, restart the process, or run "node inspect ${target}" and enter "exec process._debugEnd()"`,
  );
}

/**
 * Node's handler of SIGUSR1 wakes one thread, which the handler of a program does not. Returns its counts of context switches, or null
 * while the signal is pending, and before Node.js 24, where that thread has no name.
 */
function countWakeups(pid: number): string | null {
  const readStatus = (thread: string): string => valueOrNull(() => readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8')) ?? '';
  const threads = valueOrNull(() => readdirSync(`/proc/${pid}/task`)) ?? [];
  const status = threads.map(readStatus).find((each) => each.startsWith('Name:\tSignalInspector\n'));
  const isAsleep = status !== undefined && /^State:\tS/m.test(status) && /^ShdPnd:\t0+$/m.test(status);
  return isAsleep ? status.match(/ctxt_switches:.*/g)!.join() : null;
}
