// Builds the messages of Postgres, Redis, MySQL and MongoDB, as Latin-1 text.

export type Exchange = readonly (readonly ['written' | 'read', string])[];

export const little = (value: number): string => Buffer.from(Int32Array.of(value).buffer).toString('latin1');
export const pg = (type: string, body = ''): string => type + [...little(body.length + 4)].reverse().join('') + body;
export const resp = (...items: string[]): string => `*${items.length}\r\n${items.map((item) => `$${item.length}\r\n${item}\r\n`).join('')}`;
/** Packets with consecutive numbers. */
export const my = (sequence: number, ...bodies: string[]): string =>
  bodies.map((body, at) => little(body.length | ((sequence + at) << 24)) + body).join('');
export const bson = (fields: string): string => `${little(fields.length + 5)}${fields}\0`;
export const mongo = (id: number, to: number, fields: string): string =>
  `${[26 + fields.length, id, to, 2013, 0].map(little).join('')}\0${bson(fields)}`;
