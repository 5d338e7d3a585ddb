// Runs a scenario of test/otp/restarts.txt and returns what the supervisor did, in the notation of that file.

import { actor } from '../../src/actor.ts';
import type { ActorSpec, Strategy, SupervisorSpec } from '../../src/specs.ts';
import { createSystem } from '../../src/system.ts';
import { idle } from './idle.ts';

type Command = 'crash' | 'exit';

export async function runScenario(rule: string, children: string, events: string): Promise<string> {
  const log: string[] = [];
  const failures = new Map<string, number>();
  const [strategy, times] = rule.split(' ') as [Strategy, string];
  const group = (specs: SupervisorSpec['children']) => ({ strategy, restart: { times: Number(times), withinMs: 5000 }, children: specs });
  let gaveUp = false;
  const system = createSystem({ report: (event) => (gaveUp ||= event.kind === 'gaveUp' && event.name === 'top') });
  const top = parseChildren(children.split(' '), (name) => loggingActor(name, log, failures), group);
  await system.supervise('top', group(top));
  for (const event of events.split(', ')) {
    const [kind, name, count] = event.split(' ') as [Command | 'fail', string, string];
    if (kind === 'fail') failures.set(name, Number(count));
    else void system.find(name).tell(kind);
    await idle();
  }
  log.push(gaveUp ? 'gone' : 'stop');
  await system.stop();
  return log.join(' ');
}

/** `a ( b c~ ) d*`: parentheses are a supervisor of its own, `~` marks transient children and `*` temporary ones. */
function parseChildren(
  words: string[],
  create: (name: string) => ActorSpec['actor'],
  group: (specs: SupervisorSpec['children']) => SupervisorSpec,
): SupervisorSpec['children'] {
  const children: Record<string, ActorSpec | SupervisorSpec> = {};
  for (let word = words.shift(); word !== undefined && word !== ')'; word = words.shift()) {
    if (word === '(') children[`group before ${words[0]}`] = group(parseChildren(words, create, group));
    else {
      const name = word[0]!;
      children[name] = {
        actor: create(name),
        restartType: word.endsWith('~') ? 'transient' : word.endsWith('*') ? 'temporary' : 'permanent',
      };
    }
  }
  return children;
}

/** Logs what happens to it in the notation of restarts.txt: `+name` for a start, `!name` for a crash, and so on. */
function loggingActor(name: string, log: string[], failures: Map<string, number>) {
  return actor({
    start: () => {
      const left = failures.get(name) ?? 0;
      failures.set(name, left - 1);
      log.push(`${left > 0 ? '?' : '+'}${name}`);
      if (left > 0) throw new Error('The start fails.');
      return { sign: '-' };
    },
    receive: (state, command: Command, context) => {
      state.sign = command === 'crash' ? '!' : '.';
      if (command === 'crash') throw new Error('crash');
      context.stop();
      return state;
    },
    stop: ({ sign }) => {
      log.push(`${sign}${name}`);
    },
  });
}
