// A message that counts as printed loses its secrets, the arguments of commands, and personal data.

import { expect, it } from 'vitest';
import { maskErrorMessage } from '../../../src/model/texts/errorMessages.ts';
import { maskMessage, maskSecrets } from '../../../src/model/texts/secrets.ts';

it.each([
  ['mysqldump -uroot -pa;b shop', '', 'mysqldump -u*** -p*** ***'],
  ['PIN=4711 node pay.js && curl -u svc:ada', '', 'PIN=*** node pay.js *** *** -u ***'],
  ['psql -c a\nada', '', 'psql -c ***'],
  ['git push ada:swordfish', '\nfatal: swordfish is wrong', 'git push ***\nfatal: *** is wrong'],
])('masks the command line %j, also in its error output', (line, output, masked) => {
  const start = `Command failed: ${line}`;
  expect(maskErrorMessage({ text: start + output, commandEnd: start.length })).toBe(`Command failed: ${masked}`);
});

it('masks all lines of a failed command if its end is unknown', () => {
  expect(maskErrorMessage({ text: 'Backup: Command failed: psql -c a\nada' })).toBe('Backup: Command failed: psql -c ***\n***');
});

it('masks the number of a card, but no other long number', () => {
  expect(maskMessage('4111 1111 1111 1111 or 4111111111111112 at 1736400000000')).toBe('*** or 4111111111111112 at 1736400000000');
});

it('masks mail addresses in any message, but no version', () => {
  expect(maskMessage("no account for 'ada@example.com' in lodash@4.17.21")).toBe("no account for '***' in lodash@4.17.21");
});

it.each([
  ["{ auth: { user: 'ada', pass: 'swordfish' } }", "{ auth: { user: 'ada', pass: '***' } }"],
  ['{"pwd":"swordfish","dbPass":"swordfish"}', '{"pwd":"***","dbPass":"***"}'],
  ["Map(1) { 'signingKey' => 'swordfish' }", "Map(1) { 'signingKey' => '***' }"],
  ["Map(1) { 'password' => 'swordfish' }", "Map(1) { 'password' => '***' }"],
  ['user=ada pass=swordfish', 'user=ada pass=***'],
  ["pass: 1234567, key: 'customer', bypass: 'caching'", "pass: 1234567, key: 'customer', bypass: 'caching'"],
])('a printed field is masked if its name is that of a secret: %s', (line, masked) => {
  expect(maskSecrets(line)).toBe(masked);
});
