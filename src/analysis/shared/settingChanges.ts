// Finds the commands that change a setting for the rest of a connection's life, and how long each change lasted.

import { unknownHash } from '../../model/trace/commandContent.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { connectionsOf } from '../attribution/commandFacts.ts';
import { sessionsOf } from '../databases/sessions/sessions.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface SettingChange {
  /** In lower case. */
  readonly name: string;
  /** Equal for equal values, which are hashes. Empty for the default. */
  readonly value: string;
  /** The next command on its connection that changed the setting, or may have; undefined if none did. */
  readonly endedBy?: Command;
}

/** `SET LOCAL` and `SET TRANSACTION` end with their transaction. */
const assignment = /^(?:re)?set (?:session )?(?!(?:local|transaction|characteristics|all)\b)([\w.@$]+) ?(?::?=|to )? ?([^;]*);?$/;
/** Any other command that can change a setting. */
const mayChangeAny = /\b(?:reset all|discard all|set_config)\b|; ?(?:re)?set\b|^(?:re)?set\b.*; ?\S|^(?:do|call)\b/;

const changesOf = oncePerTrace((trace) => {
  const changes = new Map<Command, SettingChange>();
  for (const commands of connectionsOf(trace)) {
    if (commands[0].service !== 'Postgres' && commands[0].service !== 'MySQL') continue;
    const inEffect = new Map<string, Command>();
    const end = (name: string, endedBy: Command): void => {
      const setter = inEffect.get(name);
      if (setter !== undefined) changes.set(setter, { ...changes.get(setter)!, endedBy });
      inEffect.delete(name);
    };

    for (const command of commands) {
      const shape = command.content?.shape.toLowerCase() ?? '';
      const change = command.role === 'connect' ? undefined : readChange(command, shape);
      if (change === undefined) {
        if (inEffect.size > 0 && mayChangeAny.test(shape)) for (const name of [...inEffect.keys()]) end(name, command);
      } else if (sessionsOf(trace).get(command)!.commit !== null) {
        end(change.name, command);
        changes.set(command, change);
        inEffect.set(change.name, command);
      }
    }
  }
  return changes;
});

/** Undefined for any other command, and for one that failed or was rolled back. O(commands) once per trace. */
export function settingChangeOf(trace: Trace, command: Command): SettingChange | undefined {
  return changesOf(trace).get(command);
}

function readChange({ content }: Command, shape: string): SettingChange | undefined {
  const [, name, operands] = assignment.exec(shape) ?? [];
  if (name === undefined || content!.inputs.includes(unknownHash)) return undefined;
  return { name, value: operands.includes('$') ? content!.inputs.join() : '' };
}
