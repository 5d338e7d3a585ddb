// Finds a setting that stayed on a pooled connection, on which the failing call then sent a command.
//
//     connection 1    SET role = #a ──────────────────── INSERT      still has #a
//     connection 2                     SET role = #b                 was meant to undo it

import { servedCodes } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { sentAt, serverOf } from '../attribution/commandFacts.ts';
import { connectionNumberOf, connectionResourcesOf } from '../shared/commandResources.ts';
import { activityOfUse, describeCaller, describeUse, lineOfUse } from '../shared/describeUses.ts';
import type { Resource, Use } from '../shared/resource.ts';
import { settingChangeOf } from '../shared/settingChanges.ts';
import { type Fact, factOfUses } from './fact.ts';

/** `isOwn`: whether a use is one of the failing call, up to its failure. */
export function findLeftSettings(trace: Trace, isOwn: (use: Use) => boolean): readonly Fact[] {
  const connections = connectionResourcesOf(trace);
  const changes = connections.flatMap(({ uses }) => uses.filter(({ verb }) => verb === 'set')).sort((a, b) => a.startNs - b.startNs);
  if (changes.length === 0) return [];

  return connections.flatMap((connection) => {
    const use = connection.uses.findLast((each) => usesData(each) && isOwn(each));
    if (use === undefined) return [];
    return connection.uses.flatMap((setter) => {
      if (setter.verb !== 'set' || !isInEffect(trace, setter, use)) return [];
      const undoing = findUndoing(trace, changes, setter, use);
      if (undoing !== undefined)
        return factOfUses(trace, describeUndoing(trace, setter, undoing, use), setter, [setter, undoing, use]) ?? [];
      if (isOwn(setter) || !isOfOtherRequest(trace, connection, setter)) return [];
      const message = translatableText(
        '{0} ran on a connection on which {1} had set {2}.',
        describeUse(trace, use, setter),
        describeCaller(trace, setter, use),
        settingChangeOf(trace, setter.command!)!.name,
      );
      return factOfUses(trace, message, setter, [setter, use]) ?? [];
    });
  });
}

function usesData({ command, task }: Use): boolean {
  return task >= 0 && (command!.role === 'read' || command!.role === 'write');
}

function isInEffect(trace: Trace, setter: Use, use: Use): boolean {
  const { value, endedBy } = settingChangeOf(trace, setter.command!)!;
  return value !== '' && setter.startNs < use.startNs && (endedBy === undefined || sentAt(trace, endedBy) > use.startNs);
}

/** The next change of the setting by the same call, or else by another line, if that went to another connection with another value. */
function findUndoing(trace: Trace, changes: readonly Use[], setter: Use, use: Use): Use | undefined {
  const changeOf = ({ command }: Use) => settingChangeOf(trace, command!)!;
  const lineOf = (each: Use): string => JSON.stringify(lineOfUse(trace, each));
  const later = changes.filter(
    (each) =>
      each.startNs > setter.startNs &&
      each.startNs < use.startNs &&
      changeOf(each).name === changeOf(setter).name &&
      serverOf(trace, each.command!) === serverOf(trace, setter.command!),
  );
  const next = later.find(({ task }) => task === setter.task) ?? later.find((each) => lineOf(each) !== lineOf(setter));
  return next !== undefined && changeOf(next).value !== changeOf(setter).value ? next : undefined;
}

/** The first commands of a connection set it up for all its users, in the context of whichever request has opened it. */
function isOfOtherRequest(trace: Trace, { uses }: Resource, setter: Use): boolean {
  const isSetup = !uses.some((each) => each.startNs < setter.startNs && usesData(each));
  return !isSetup && servedCodes.has(trace.spans.kind[activityOfUse(trace, setter)]);
}

function describeUndoing(trace: Trace, setter: Use, undoing: Use, use: Use): TranslatableText {
  const [setOn, undoneOn] = [setter, undoing].map(({ command }) => connectionNumberOf(trace, command!));
  return translatableText(
    '{0} was set on connection {1} by {2}, but changed again on connection {3} by {4}. Connection {1} still had the first value for {5}.',
    settingChangeOf(trace, setter.command!)!.name,
    setOn,
    describeCaller(trace, setter, use),
    undoneOn,
    describeCaller(trace, undoing, use),
    describeUse(trace, use),
  );
}
