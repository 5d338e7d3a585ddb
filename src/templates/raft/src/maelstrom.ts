#!/usr/bin/env node
// Lets Maelstrom, a test bench for distributed systems, judge the servers.
//
// chmod +x src/maelstrom.ts && maelstrom test -w lin-kv --bin src/maelstrom.ts --node-count 5
//
// Maelstrom is the network here: every message is a line on standard input or output. See its doc/protocol.md.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { failures, RequestError } from './errors.ts';
import type { Operation } from './kv/transaction.ts';
import { readMessages } from './network/lines.ts';
import type { PeerMessage } from './requests.ts';
import { type Server, startServer } from './server.ts';

type Body = { readonly type: string; readonly msg_id?: number } & Readonly<Record<string, unknown>>;

interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

const keyDoesNotExist = 20;
const preconditionFailed = 22;

let server: Server | undefined;

function send(src: string, dest: string, body: object): void {
  process.stdout.write(`${JSON.stringify({ src, dest, body })}\n`);
}

async function start(id: string, ids: readonly string[]): Promise<object> {
  const folder = join(process.env['DATA_DIR'] ?? mkdtempSync(join(tmpdir(), 'maelstrom-')), id);
  const members = Object.fromEntries(ids.map((each) => [each, '']));
  server = await startServer({
    id,
    folder,
    members,
    isFirstStart: true,
    send: (message) => send(id, message.to, { type: 'raft', message }),
  });
  return { type: 'init_ok' };
}

async function execute({ type, key: anyKey, value, from, to }: Body): Promise<object> {
  if (server === undefined) throw new RequestError('noLeader');
  const key = JSON.stringify(anyKey);
  const put = (newValue: unknown): Operation => ({ kind: 'put', key, value: JSON.stringify(newValue) });
  if (type === 'write') {
    await server.execute({ success: [put(value)] });
    return { type: 'write_ok' };
  }
  if (type === 'cas') {
    const compare = [{ key, target: 'value', result: 'equal', operand: JSON.stringify(from) }] as const;
    const { succeeded, results } = await server.execute({ compare, success: [put(to)], failure: [{ kind: 'range', key }] });
    if (succeeded) return { type: 'cas_ok' };
    const [found] = results;
    const code = found?.kind === 'range' && found.count === 0 ? keyDoesNotExist : preconditionFailed;
    return { type: 'error', code };
  }
  if (type !== 'read') throw new RequestError('unsupported');
  const [found] = (await server.read({ key })).results;
  const keyValue = found?.kind === 'range' ? found.keyValues[0] : undefined;
  return keyValue === undefined ? { type: 'error', code: keyDoesNotExist } : { type: 'read_ok', value: JSON.parse(keyValue.value) };
}

async function answer({ src, dest, body }: Envelope): Promise<void> {
  try {
    const reply = await (body.type === 'init' ? start(body['node_id'] as string, body['node_ids'] as string[]) : execute(body));
    send(dest, src, { ...reply, in_reply_to: body.msg_id });
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    send(dest, src, {
      type: 'error',
      code: failures[error.code].executed === 'never' ? 11 : 13,
      text: error.message,
      in_reply_to: body.msg_id,
    });
  }
}

readMessages(process.stdin, (received) => {
  const envelope = received as Envelope;
  if (envelope.body.type === 'raft') server?.receive(envelope.body['message'] as PeerMessage);
  else void answer(envelope);
});
