// Creation of projects from templates: complete or not at all, and never over existing files.

import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Template } from '../../../src/scaffold/catalog.ts';
import { createProject } from '../../../src/scaffold/createProject.ts';

const file = (path: string, content: string, binary = false): Template['files'][number] => ({ path, content, binary });
const template: Template = {
  id: 'rpc',
  title: 'RPC',
  question: 'How?',
  translations: {},
  description: 'Calls.',
  firstFile: 'src/main.ts',
  start: 'src/main.ts',
  files: [
    file('package.json', '{ "name": "rpc", "type": "module" }'),
    file('package-lock.json', '{ "name": "rpc", "packages": { "": { "name": "rpc" } } }'),
    file('src/main.ts', 'console.log(1);\n'),
    file('timeline.png', Buffer.from([137, 80, 0, 255]).toString('base64'), true),
  ],
};
const makeParent = (): string => mkdtempSync(join(tmpdir(), 'scaffold-'));

describe('createProject', () => {
  it('writes all files and sets the package name', () => {
    const project = createProject(template, join(makeParent(), 'new/app'), 'my-app');
    expect(readdirSync(project).sort()).toEqual(['package-lock.json', 'package.json', 'src', 'timeline.png']);
    expect(JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'))).toEqual({ name: 'my-app', type: 'module' });
    expect(readFileSync(join(project, 'package-lock.json'), 'utf8').match(/my-app/g)).toHaveLength(2);
    expect([...readFileSync(join(project, 'timeline.png'))]).toEqual([137, 80, 0, 255]);
  });

  it('keeps an existing empty folder, which can be the current folder of a shell', () => {
    const folder = join(makeParent(), 'my ápp');
    mkdirSync(folder);
    const { ino } = statSync(folder, { bigint: true });
    expect(existsSync(join(createProject(template, folder, 'app'), 'src/main.ts'))).toBe(true);
    expect(statSync(folder, { bigint: true }).ino).toBe(ino);
  });

  it('rejects a folder that contains files, and changes nothing', () => {
    const parent = makeParent();
    writeFileSync(join(parent, 'notes.txt'), 'mine');
    expect(() => createProject(template, parent, 'app')).toThrow(/expected a new or empty folder, found notes\.txt$/);
    expect(readdirSync(parent)).toEqual(['notes.txt']);
  });

  it('leaves nothing behind if a file cannot be written', () => {
    const parent = makeParent();
    const impossible = { ...template, files: [...template.files, file('src/main.ts/inside.ts', '')] };
    for (const folder of [join(parent, 'new/app'), parent]) {
      expect(() => createProject(impossible, folder, 'app')).toThrow(/cannot be created: .*\((?:EEXIST|ENOTDIR)\)$/);
      expect(readdirSync(parent)).toEqual([]);
    }
  });

  it('rejects a template with a path outside the project', () => {
    const parent = makeParent();
    const escaping = { ...template, files: [file('../outside.txt', '')] };
    expect(() => createProject(escaping, join(parent, 'app'), 'app')).toThrow(/expected a path in the project/);
    expect(readdirSync(parent)).toEqual([]);
  });
});
