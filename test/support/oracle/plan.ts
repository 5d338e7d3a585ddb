// Generates the plan of a concurrent program, which actor.cjs carries out.
//
// An actor is a worker or a process, with a script. A link is a channel between two actors. The generator adds steps in an order in which
// they could all happen, so the program ends at any speed. An actor receives whenever a message arrives; a script only awaits that.

type Step =
  | { readonly do: 'spawn' | 'kill' | 'join' | 'abandon'; readonly actor: number }
  | { readonly do: 'send' | 'await'; readonly link: number; readonly message: number; readonly gives?: number }
  | { readonly do: 'connect' | 'channel'; readonly link: number }
  | { readonly do: 'spin' | 'timer'; readonly ms: number };

/** With `abandoned`, a worker runs until its creator ends. */
export const endings = {
  worker: ['terminate', 'return', 'exit', 'terminate', 'throw', 'abandoned'],
  process: ['SIGKILL', 'return', 'SIGTERM', 'exit', 'throw'],
} as const;
export const ownEndings: readonly string[] = ['return', 'exit', 'throw'];

interface Actor {
  readonly kind: keyof typeof endings;
  /** −1 for the first one. */
  readonly parent: number;
  /** The link to its parent. */
  readonly link: number;
  readonly ending: string;
  readonly script: Step[];
}

interface Link {
  readonly kind: 'worker' | 'ipc' | 'port' | 'tcp';
  /** In TCP, the server is first. */
  readonly ends: readonly [number, number];
}

export interface Plan {
  readonly level: 'full' | 'watch';
  readonly writeMode: 'mapped' | 'buffered';
  readonly actors: readonly Actor[];
  readonly links: readonly Link[];
}

const moveCount = 60;

export function generatePlan(seed: number, maxActors: number): Plan {
  return new Planner(seed, maxActors).finish();
}

class Planner {
  readonly #plan: Plan & { readonly actors: Actor[]; readonly links: Link[] };
  readonly #living = new Set([0]);
  readonly #maxActors: number;
  #state: number;
  #messages = 0;

  constructor(seed: number, maxActors: number) {
    this.#state = seed;
    this.#maxActors = maxActors;
    const first: Actor = { kind: 'process', parent: -1, link: -1, ending: this.#pick(ownEndings), script: [] };
    this.#plan = {
      level: seed % 4 === 3 ? 'watch' : 'full',
      writeMode: seed % 5 === 4 ? 'buffered' : 'mapped',
      actors: [first],
      links: [],
    };
  }

  finish(): Plan {
    for (let move = 0; move < moveCount; move++) this.#move(this.#pick([...this.#living]));
    for (const actor of [...this.#living].slice(1).toReversed()) this.#end(actor);
    return this.#plan;
  }

  #below(limit: number): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    const mixed = Math.imul(this.#state ^ (this.#state >>> 16), 0x85ebca6b);
    return Math.floor(((Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35) >>> 0) / 2 ** 32) * limit);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#below(items.length)];
  }

  #add(actor: number, step: Step): void {
    this.#plan.actors[actor].script.push(step);
  }

  #link(kind: Link['kind'], a: number, b: number): number {
    return this.#plan.links.push({ kind, ends: [a, b] }) - 1;
  }

  #childrenOf(parent: number): readonly number[] {
    return [...this.#living].filter((actor) => this.#plan.actors[actor].parent === parent);
  }

  #move(actor: number): void {
    const { actors, links } = this.#plan;
    const own = [...links.keys()].filter(
      (link) => links[link].ends.includes(actor) && links[link].ends.every((end) => this.#living.has(end)),
    );
    const choice = this.#below(20);
    if ((choice < 4 || own.length === 0) && actors.length < this.#maxActors) this.#spawn(actor);
    else if (choice === 4 && actor > 0 && this.#childrenOf(actor).length === 0) this.#end(actor);
    else if (choice === 5) this.#openChannel(actor);
    else if (choice < 10 || own.length === 0) this.#add(actor, { do: this.#pick(['spin', 'timer'] as const), ms: 1 + this.#below(3) });
    else this.#send(actor, this.#pick(own), this.#below(3) > 0);
  }

  #send(from: number, link: number, isAwaited: boolean, gives?: number): void {
    const step = { link, message: ++this.#messages, ...(gives !== undefined && { gives }) };
    this.#add(from, { do: 'send', ...step });
    if (isAwaited) this.#add(this.#plan.links[link].ends.find((end) => end !== from)!, { do: 'await', ...step });
  }

  #spawn(parent: number): void {
    const { actors, level } = this.#plan;
    const [actor, kind] = [actors.length, this.#pick(['worker', 'worker', 'process'] as const)];
    const link = this.#link(kind === 'worker' ? 'worker' : 'ipc', parent, actor);
    const ending = this.#pick(endings[kind]);
    actors.push({ kind, parent, link, ending, script: [] });
    this.#add(parent, { do: 'spawn', actor });
    if (!ownEndings.includes(ending) && this.#below(8) === 0) {
      // It is ended at any point of its start.
      this.#add(parent, { do: 'timer', ms: this.#below(100) });
      this.#force(actor);
      return;
    }
    this.#living.add(actor);
    // Level `watch` records only HTTP on sockets.
    if (level === 'watch' || this.#below(2) === 0) return;
    const server = parent > 0 && this.#below(2) === 0 ? actors[parent].parent : parent;
    const socket = this.#link('tcp', server, actor);
    this.#add(actor, { do: 'connect', link: socket });
    this.#send(actor, socket, true);
  }

  /** Gives one port to a worker, and the other one to a second worker, or keeps it. */
  #openChannel(parent: number): void {
    const { actors } = this.#plan;
    const workers = this.#childrenOf(parent).filter((actor) => actors[actor].kind === 'worker');
    if (workers.length === 0) return;
    const one = this.#pick(workers);
    const other = this.#pick([parent, ...workers.filter((worker) => worker !== one)]);
    const link = this.#link('port', one, other);
    this.#add(parent, { do: 'channel', link });
    for (const end of [one, other]) if (end !== parent) this.#send(parent, actors[end].link, true, link);
  }

  /** An actor that is ended from outside computes and replies, and may still be sending when it is hit. */
  #end(actor: number): void {
    const { parent, link, ending } = this.#plan.actors[actor];
    this.#living.delete(actor);
    if (ownEndings.includes(ending)) {
      this.#add(parent, { do: 'join', actor });
      return;
    }
    for (let reply = 0, count = this.#pick([1, 1, 4]); reply < count; reply++) {
      this.#add(actor, { do: 'spin', ms: 2 });
      this.#send(actor, link, reply === 0);
    }
    this.#force(actor);
  }

  #force(actor: number): void {
    const { parent, ending } = this.#plan.actors[actor];
    for (const step of ending === 'abandoned' ? (['abandon'] as const) : (['kill', 'join'] as const))
      this.#add(parent, { do: step, actor });
  }
}
