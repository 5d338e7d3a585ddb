// The parts of package.json that `npm run docs` generates from the tables of the editor's commands and of the agents' tools.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { builtInKeys, commandTable } from '../../src/extension/commandTable.ts';
import { agentTools, inputSchemaOf, toolNames } from '../../src/protocol/agentTools.ts';

const pathOf = (name: string): string => join(import.meta.dirname, '../..', name);
const readJson = (name: string) => JSON.parse(readFileSync(pathOf(name), 'utf8'));
const expectJson = (name: string, value: object) => expect(`${JSON.stringify(value, null, 2)}\n`).toMatchFileSnapshot(pathOf(name));

const contributed = Object.entries(commandTable).flatMap(([id, { contribution }]) =>
  contribution === undefined ? [] : [{ ...contribution, id, command: `traceConcurrency.${id}` }],
);

function commands() {
  return contributed.map(({ id, command, icon, enablement }) => ({
    command,
    title: `%command.${id}%`,
    category: 'Trace Concurrency',
    icon: icon && `$(${icon})`,
    enablement,
  }));
}

function menus() {
  const byMenu: Record<string, object[]> = { commandPalette: [] };
  for (const { command, palette = 'false', menus: items = [] } of contributed) {
    if (palette !== true) byMenu.commandPalette.push({ command, when: palette });
    for (const { menu, ...item } of items) byMenu[menu] = [...(byMenu[menu] ?? []), { command, ...item }];
  }
  return byMenu;
}

function keybindings() {
  return [
    ...contributed.flatMap(({ command, key }) => (key === undefined ? [] : [{ command, ...key }])),
    ...Object.entries(builtInKeys).map(([command, key]) => ({ command, ...key })),
  ];
}

function languageModelTools() {
  return toolNames.map((name) => ({
    name: `traceConcurrency_${name}`,
    toolReferenceName: `trace_${name}`,
    displayName: `%tool.${name}%`,
    userDescription: `%tool.${name}%`,
    modelDescription: agentTools[name].description,
    canBeReferencedInPrompt: true,
    when: 'isWorkspaceTrusted && !virtualWorkspace',
    inputSchema: inputSchemaOf(name),
  }));
}

it('package.json has the commands, menus, keys and tools of the tables', async () => {
  const manifest = readJson('package.json');
  const generated = { commands: commands(), menus: menus(), keybindings: keybindings(), languageModelTools: languageModelTools() };
  await expectJson('package.json', { ...manifest, contributes: { ...manifest.contributes, ...generated } });
});

it('package.nls.json has the titles of the commands', async () => {
  const titles = contributed.map(({ id, title }) => [`command.${id}`, title]);
  const others = Object.entries(readJson('package.nls.json')).filter(([key]) => !key.startsWith('command.'));
  await expectJson('package.nls.json', Object.fromEntries([...titles, ...others]));
});

it('each command with a title is in the palette, in a menu or on a key', () => {
  expect(contributed.filter(({ palette, menus, key }) => (palette ?? menus ?? key) === undefined)).toEqual([]);
});
