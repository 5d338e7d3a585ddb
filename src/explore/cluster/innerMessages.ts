// Messages that a program delivers itself between its instances. They pass at once unless a fault holds them.

import { entryOf } from '../../model/entryOf.ts';
import type { Questions } from '../../model/schedule/lockstep.ts';
import type { Lane } from './agenda.ts';
import type { Message, SimulatedNode, Stage } from './stage.ts';

export class InnerMessages {
  readonly #stage: Stage;
  /** By sender and receiver. */
  readonly #lanes = new Map<string, Lane>();
  /** The message that its receiver is handling. */
  #passed: Message | undefined;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** `applyFaults` begins those that are tied to the message, which may then hold it. */
  async send(
    host: SimulatedNode,
    asked: Questions['innerMessage'][0],
    applyFaults: () => Promise<void>,
  ): Promise<Questions['innerMessage'][1]> {
    const stage = this.#stage;
    const { name, nth, place, isOrdered, isAwaited, isBehind, canRepeat, sentMs } = asked;
    const [from, to] = [host.inner.get(asked.from) ?? host, host.inner.get(asked.to) ?? host];
    const createLane = (): Lane => ({ items: [], isBlocked: () => stage.isCut(from, to) });
    const lane = isOrdered ? entryOf(this.#lanes, `${from.id} ${to.id} ${host.lives}`, createLane) : createLane();
    const transport = isAwaited ? 'awaited' : 'inner';
    const message: Message = { name, nth, place, from, atMs: stage.nowMs, ...(sentMs < stage.nowMs && { sentMs }), transport, copies: [] };
    const { thread } = host;
    let isLost = false;
    let arrivals = 1;
    const item = stage.agenda.add(lane, stage.nowMs, () => {
      const isLast = --arrivals === 0;
      if (host.thread === thread)
        stage.deliver(to, { kind: 'release', id: 'instances', nth, isLost, isLast }, isLost ? undefined : message);
    });
    const lose = (): void => {
      isLost = true;
    };
    message.copies.push({ to, lane, item, ...(!isAwaited && { lose }), ...(canRepeat && { repeat: () => void arrivals++ }) });
    stage.noteSent(message);
    await applyFaults();
    if (isBehind || isLost || arrivals > 1 || item.dueMs > stage.nowMs || to.pauses > 0 || lane.isBlocked!()) return { isHeld: true };
    lane.items.pop();
    this.#passed = message;
    return { isHeld: false };
  }

  /** To be called when the thread has come to its next message, or to the end of its turn. */
  noteHandled(): void {
    const message = this.#passed;
    this.#passed = undefined;
    if (message !== undefined) this.#stage.noteReceipt(message, message.copies[0]!.to);
  }
}
