// Saves data in many ways, each in its own folder, and confirms that. After a restart, it prints what each folder contains.

import { spawn } from 'node:child_process';
import dgram from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';

const flush = { flush: true };
const inWorker = (code) => once(new Worker(`process.getBuiltinModule('fs').${code}`, { eval: true }), 'exit');

const stores = {
  syncFlag() {
    fs.writeFileSync('a', '');
    fs.writeSync(fs.openSync('a', 'as'), 'safe');
  },
  async syncFlagInPool() {
    await promisify(fs.appendFile)('a', 'safe', { flag: 'as' });
    await fs.promises.appendFile('b', 'safe', { flag: 'as' });
  },
  twoDescriptors() {
    const [synced, plain] = [fs.openSync('a', 'as'), fs.openSync('a', 'a')];
    fs.writeSync(synced, 'safe torn');
    fs.truncateSync('a', 4);
    fs.fsyncSync(fs.openSync('a', 'r'));
    fs.writeSync(synced, '!');
    for (const text of [' lost', ' too']) fs.writeSync(plain, text);
  },
  async otherThread() {
    fs.writeFileSync('a', 'safe');
    await inWorker(`fsyncSync(${fs.openSync('a', 'r')})`);
    await inWorker("appendFileSync('a', ' lost')");
  },
  rotated() {
    fs.appendFileSync('a', 'safe', flush);
    fs.appendFileSync('a', ' lost');
    fs.renameSync('a', 'b');
  },
  async renamedWhileOpen() {
    const file = await fs.promises.open('a', 'w');
    await fs.promises.rename('a', 'b');
    await file.write('safe');
    await file.datasync();
    await file.write('LOST', 0);
    await file.close();
  },
  hardLink() {
    fs.writeFileSync('a', 'safe');
    fs.linkSync('a', 'b');
    fs.fsyncSync(fs.openSync('b', 'r'));
    fs.writeFileSync('a', 'lost');
    fs.unlinkSync('a');
  },
  symbolicLink() {
    fs.symlinkSync('a', 'b');
    fs.writeFileSync('b', 'safe', flush);
    fs.writeFileSync('b', 'lost');
    fs.chmodSync('a', 0o400);
  },
  renamedFolder() {
    fs.mkdirSync('new');
    fs.writeFileSync('new/a', 'safe', flush);
    fs.writeFileSync('new/b', 'lost');
    fs.renameSync('new', 'done');
  },
  syncedFolder() {
    fs.writeFileSync('a', 'lost');
    fs.fsyncSync(fs.openSync('.', 'r'));
  },
  async neverSynced() {
    await promisify(fs.writeFile)('a', 'lost');
    await fs.promises.copyFile('a', 'b');
    await once(fs.createWriteStream('c').end('lost'), 'close');
    await once(spawn(process.execPath, ['-e', "fs.writeFileSync('d', 'lost')"]), 'exit');
  },
  movedOut() {
    fs.writeFileSync('a', 'real');
    fs.renameSync('a', '../volume/moved');
  },
  realFiles() {
    fs.appendFileSync('../volume/log', ' rotated');
    fs.renameSync('../volume/log', '../volume/log.1');
    fs.linkSync('../volume/log.1', 'a');
    fs.appendFileSync('a', ' linked');
  },
  sqlite() {
    fs.writeFileSync('db', '');
    new DatabaseSync('db').exec('create table t(v)');
  },
};

function contentsOf(folder) {
  const files = fs.readdirSync(folder, { recursive: true }).filter((name) => fs.statSync(`${folder}/${name}`).isFile());
  return Object.fromEntries(files.map((name) => [name, fs.readFileSync(`${folder}/${name}`, 'utf8').split('\0')[0]]));
}

if (fs.existsSync('sqlite')) console.log(JSON.stringify(Object.fromEntries(Object.keys(stores).map((name) => [name, contentsOf(name)]))));
else {
  for (const [name, save] of Object.entries(stores)) {
    fs.mkdirSync(name);
    process.chdir(name);
    await save();
    process.chdir('..');
  }
  dgram.createSocket('udp4').send(JSON.stringify({ type: 'confirm' }), 7300);
}
