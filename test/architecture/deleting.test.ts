// The product deletes and cuts files in one way: see src/ownFiles/README.md.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const src = join(import.meta.dirname, '../../src');
const ways = [
  /(?<!['`])\b(?:rm|rmdir|unlink|truncate)Sync\b/g,
  /\b(?:rm|rmdir|unlink|unlinkat|mkdtempDisposable\w*|uv_fs_unlink|uv_fs_rmdir|DeleteFile[AW]?|deleteFile|fs\.delete|(?:fs|promises)\.truncate)\(/g,
  /import \{[^}]*\b(?:rm|rmdir|unlink|truncate)\b[^}]*\} from 'node:fs/g,
  /\brm -\w/g,
];
const findWays = (source) => ways.flatMap((way) => source.match(way) ?? []);

it('only src/ownFiles deletes files', () => {
  const files = globSync('**/*.{ts,c}', { cwd: src, exclude: ['templates', 'ownFiles'] }).sort();
  const found = files.flatMap((file) =>
    findWays(readFileSync(join(src, file), 'utf8')).map((way) => `${file.replaceAll('\\', '/')} ${way}`),
  );
  // The editor moves a run to the trash after it has asked `isOwn`, and the addon can't call JavaScript while its thread is blocked.
  expect(found).toEqual(['extension/runs/deleteRuns.ts fs.delete(', 'native/watchdog.c uv_fs_unlink(']);
});

it.each([
  'const file = { remove: unlinkSync };',
  'await fs.promises.rm(path);',
  "import { truncate as cut } from 'node:fs/promises';",
  "spawn('sh', ['-c', 'rm -rf build']);",
])('`%s` counts as a way to delete', (source) => {
  expect(findWays(source)).toHaveLength(1);
});
