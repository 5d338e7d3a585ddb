// What a trace keeps of a command that is not Node.js.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { outlineCommand } from '../../../src/model/texts/commandOutline.ts';

describe('outlineCommand', () => {
  it.each([
    ['git clone --depth 1 --branch=main -q -- url', 'git clone --depth *** --branch=*** -q -- ***'],
    ['redis-server --requirepass x', 'redis-server --requirepass ***'],
    ['keytool -storepass x', 'keytool -s*** ***'],
    ['migrate --dsn u:x@tcp(h)/db jdbc:oracle:thin:u/x@h', 'migrate --dsn *** ***'],
    ['mysql -uroot -px shop', 'mysql -u*** -p*** ***'],
    ['C:\\bin\\mysql.exe -px', 'C:\\bin\\mysql.exe -p***'],
    ['docker exec db mariadb -px', 'docker exec *** *** -p***'],
    ['docker login -u ada -p x', 'docker login -u *** -p ***'],
    ['redis-cli -a x get k', 'redis-cli -a *** *** ***'],
    ['curl -su ada:x --user=ada:z', 'curl -s*** *** --user=***'],
    ['sshpass -p x ssh -c y', 'sshpass -p *** *** -c ***'],
    ['net use /user:ada /p:x /y', 'net use *** /p:*** /y'],
    ['env SSHPASS=x c2VjcmV0= /usr/bin/node app.js x', 'env *** *** /usr/bin/node app.js ***'],
    ['login Hunter2', 'login ***'],
    ['echo hunter', 'echo ***'],
    ['sh run.sh -c x', 'sh *** -c ***'],
    ['pwsh -EncodedCommand eAB4', 'pwsh -E*** ***'],
    ['node_modules/db/bin/psql x=y', 'node_modules/db/bin/psql ***'],
  ])('keeps only the program, the subcommand and the names of options: %s', (line, outline) => {
    expect(outlineCommand(line.split(' '))).toEqual(outline.split(' '));
  });

  it.each(['/opt/node-24', 'node.exe', 'app.ts', 'npm', 'npx.cmd', 'vitest', 'node_modules/.bin/tsx'])(
    'keeps the arguments of %s, which runs on Node.js',
    (program) => {
      expect(outlineCommand([program, 'in', '--port', '80', '--token', 'x'])).toEqual([program, 'in', '--port', '80', '--token', '***']);
    },
  );

  const [sh, cmd, pwsh] = [
    ['/bin/bash', '-lc'],
    ['C:\\Windows\\cmd.exe', '/d', '/s', '/c'],
    ['powershell.exe', '-Command'],
  ];
  it.each([
    [sh, `PGPASS=x A='y; z' psql -c "a; b" > out 2>&1 && git status`, 'PGPASS=*** A=*** psql -c *** > *** 2>&1 && git status'],
    [sh, 'A=x node a.js --port 80 --token "y z" | tee -a log', 'A=*** node a.js --port 80 --token *** | tee -a ***'],
    [sh, 'export A=x; echo hunter | sudo -S ls', 'export ***; echo *** | sudo -S ***'],
    [sh, 'a -p "x\\"; y" ; b', 'a -p *** ; b'],
    [sh, 'a -p x\\;y; b', 'a -p ***'],
    [sh, "a -p $'x\\'; y'", 'a -p ***'],
    [sh, 'a -p "$(b "; x")"', 'a -p ***'],
    [sh, 'psql <<END\nx\nEND', 'psql ***'],
    [sh, 'a # b; x', 'a ***'],
    [sh, "a -p 'x; y", 'a -p ***'],
    [cmd, '"set "TOKEN=x & y" && npm test"', '"set *** && npm test"'],
    [cmd, '"set PGPASS=x;y&& psql -w"', '"set ***&& psql -w"'],
    [cmd, '""C:\\my bin\\mysql.cmd" "-px" -e "x""', '""C:\\my bin\\mysql.cmd" -p*** -e ***"'],
    [cmd, '"a.cmd ^"--password^" ^"x^&y^""', '"a.cmd ***"'],
    [pwsh, "$env:PGPASS='x; y'; psql -w", '$env:PGPASS=***; psql -w'],
    [pwsh, "$p = 'x'; 'y' | Set-Secret -Name z", '*** *** ***; *** | Set-Secret -N*** ***'],
    [pwsh, 'a -p x`;y', 'a -p ***'],
    [pwsh, 'a --% x;y', 'a ***'],
    [pwsh, "a -p @'\nx\n'@", 'a -p ***'],
  ])('outlines each command of the line %j %s', (shell, line, outline) => {
    expect(outlineCommand([...shell, line])).toEqual([...shell, outline]);
  });

  it('property: keeps no part of a quoted value, and does not change an outline', async () => {
    const value = fc.array(fc.constantFrom('zz', ' ', ';', '&', '|', '\n', '=', '>', '#', '(', '\\', '^', '-', "'"), { maxLength: 8 });
    const property = fc.property(fc.constantFrom(sh, cmd, pwsh), value, (shell, parts) => {
      const outline = outlineCommand([...shell, `a -p "1${parts.join('')}1" && b`]);
      expect(outline.at(-1)).not.toContain('zz');
      expect(outlineCommand(outline)).toEqual(outline);
    });
    await fc.assert(property, { numRuns: 500 });
  });

  it.each(['a', '$', '"a"', '${a}', ' '])('ends for a long line of %j that it does not understand', (part) => {
    for (const shell of [sh, cmd, pwsh]) expect(outlineCommand([...shell, `a ${part.repeat(100_000)}(zz`]).join()).not.toContain('zz');
  });
});

it('masks the value of a secret option also if it looks like Node.js or a script', () => {
  expect(outlineCommand(['mysql', '--password', 'a/node', '--token', 'b.ts']).join(' ')).toBe('mysql --password *** --token ***');
  expect(outlineCommand(['sh', '-c', 'mysql --password a/node']).at(-1)).toBe('mysql --password ***');
});
