// The cache of a compiled file depends on the types that the file imports.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { forms } from '../../e2e/projects/forms.ts';
import { writeProject } from '../../e2e/projects/project.ts';
import { record } from '../../e2e/support/record.ts';

const node = process.execPath;

it('compiles a decorated file again when a type that it imports has changed', async () => {
  const cwd = writeProject(forms['decorators with metadata in CommonJS'].files);
  const firstLine = async () => (await record(['app.ts'], { node, cwd })).stdout.split('\n')[0];
  expect([await firstLine(), await firstLine()]).toEqual(['design:type String', 'design:type String']);
  writeFileSync(join(cwd, 'types.ts'), 'export class Db {}\nexport enum Color { Red }');
  expect(await firstLine()).toBe('design:type Number');
});
