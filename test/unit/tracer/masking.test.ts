// What `--variables` shows of a text that has a secret in it, or that a secret's name has held.

import { describe, expect, it } from 'vitest';
import { learnSecrets } from '../../../src/model/texts/secrets.ts';
import { ownRealm } from '../../../src/tracer/features/values/realm.ts';
import { SecretValues } from '../../../src/tracer/features/values/secretValues.ts';
import { TextPreviews } from '../../../src/tracer/features/values/textPreviews.ts';

const realm = ownRealm();

function startRecording(environment = {}) {
  learnSecrets(environment);
  const secrets = new SecretValues(realm);
  const texts = new TextPreviews(secrets);
  return {
    secrets,
    show: (text: string) => texts.of(text, 200, false).slice(1, -1),
    assign: (name: string, text: string) => texts.of(text, 200, secrets.isName(name)).slice(1, -1),
  };
}

describe('within a text', () => {
  it.each([
    ['-----BEGIN RSA PRIVATE KEY-----\nMADEUP\n-----END RSA PRIVATE KEY-----', '***'],
    ['DB_PASSWORD=x&MADEUP', 'DB_PASSWORD=***'],
    ['DB_PASSWORD=x&MADEUP=1', 'DB_PASSWORD=***'],
    ['/login?password=MADEUP&page=2&token=MADEUP&sort=up', '/login?password=***&page=***&token=***&sort=***'],
    ['cd x &&PASSWORD=a&MADEUP', 'cd x &&PASSWORD=***'],
    ['{"password":"MADEUP","user":"ada"}', '{"password":***,"user":"ada"}'],
    ['{"password":"x\\"MADEUP","user":"ada"}', '{"password":***'],
    ['{"body":"{\\"password\\":\\"MADEUP\\"}"}', '{"body":"{\\\\"password\\\\":***'],
    ["SET password = 'MADEUP' WHERE id = 1", 'SET password = *** WHERE id = 1'],
    ["SET password = 'x'' MADEUP' WHERE id = 1", 'SET password = ***'],
    ['password="x"y,MADEUP', 'password=***'],
    ["password='a\\' token='b MADEUP'", 'password=***'],
    ['password         = MADEUP', 'password         = ***'],
    ['password: |\n  MADEUP', 'password: ***'],
    ['"tokens": [\n  "MADEUP"]', '"tokens": ***'],
    ['user[password]=MADEUP', 'user[password]=***'],
    ['user%5Bpassword%5D=MADEUP', 'user%5Bpassword%5D=***'],
    ['<wsse:Password type="text">MADEUP</wsse:Password>', '<wsse:Password ***'],
    ['<server user="ada" password="MADEUP" port="1"/>', '<server user="ada" password=*** port="1"/>'],
    ['<a href="/reset?token=MADEUP">Reset</a>', '<a href="/reset?token=***'],
    ['{"url":"/?token=a","password":"b&MADEUP"}', '{"url":"/?token=***'],
    ['run --password MADEUP', 'run --password ***'],
    ['postgres://ada:MADEUP@db/shop', 'postgres://***@db/shop'],
    ['user=ada&page=2', 'user=ada&page=2'],
  ])('%j reads %j', (text, shown) => {
    expect(startRecording().show(text)).toEqual(shown);
  });

  it('the value of a secret variable of the environment is masked, also in Base64', () => {
    const { show } = startRecording({ SHOP_API_KEY: 'MADEUP-123', HOME: '/home/ada' });
    expect([show('key MADEUP-123 in /home/ada'), show(btoa('MADEUP-123'))]).toEqual([
      'key *** in /home/ada',
      expect.stringContaining('***'),
    ]);
  });
});

describe('after a name of a secret has held a text', () => {
  it.each([
    ['password', 'sunshine'],
    ['passwordInput', 'sunshine'],
    ['tokenValue', 'opensesame'],
    ['accessToken', 'opensesame'],
    ['token', 'OPENSESAME'],
  ])('%s = %j is masked everywhere', (name, text) => {
    const { show, assign } = startRecording();
    expect([assign(name, text), show(text), show(`got ${text}`)]).toEqual(['***1', '***1', 'got ***']);
  });

  it.each(['/digest/', '/api/v2/items/:itemId', 'Timeout', 'content-length'])('token = %j in a package is masked only there', (words) => {
    const { show, assign, secrets } = startRecording();
    secrets.isInPackage = true;
    expect([assign('token', words), show(words), show(`${words}a`)]).toEqual(['***1', words, `${words}a`]);
    expect([assign('token', 'k3Jx9Qw2'), show('got k3Jx9Qw2')]).toEqual(['***2', 'got ***']);
  });

  it.each(['number', 'JSXOpeningElement', 'LEFT_CURLY_BRACE', 'string-literal'])('tokenType = %j is no secret', (word) => {
    const { show, assign } = startRecording();
    expect([assign('tokenType', word), assign('TOKEN_KIND', word), show(`a ${word}`)]).toEqual([word, word, `a ${word}`]);
  });
});
