// Classic bugs that the tests of the template `actors` must catch.

export const bugs: readonly Readonly<Record<'name' | 'file' | 'from' | 'to', string>>[] = [
  {
    name: 'an actor takes the next message before it has finished the last',
    file: 'src/actor.ts',
    from: 'state = next instanceof Promise ? await context.inTime(next) : next;',
    to: 'if (!(next instanceof Promise)) state = next;',
  },
  {
    name: 'a request is handled after its deadline',
    file: 'src/actor.ts',
    from: 'if (isExpired(message)) continue;',
    to: '',
  },
  {
    name: 'a full mailbox does not make its senders wait',
    file: 'src/mailbox.ts',
    from: 'return new Promise((resolve) => this.#senders.push(resolve));',
    to: 'return undefined;',
  },
  {
    name: 'a supervisor restarts a child that it has already replaced',
    file: 'src/supervisor.ts',
    from: ' || this.#states.get(child) !== life) return;',
    to: ') return;',
  },
  {
    name: 'a supervisor allows one restart too many',
    file: 'src/restartCounter.ts',
    from: '.size > times',
    to: '.size > times + 1',
  },
  {
    name: 'messages are lost between the death of a worker and its restart',
    file: 'src/workers/remoteActor.ts',
    from: 'for (const message of this.#kept.clear()) void this.put(message);',
    to: 'this.#kept.clear();',
  },
];
