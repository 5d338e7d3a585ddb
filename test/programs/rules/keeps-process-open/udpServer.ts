// A process that has bound a UDP socket and reads it is a server, and is meant to stay.
import { createSocket } from 'node:dgram';

const peer = createSocket('udp4');
peer.on('message', () => {}).once('message', () => console.log('stop me'));
peer.bind(0, '127.0.0.1', () => setInterval(() => peer.send('ping', peer.address().port, '127.0.0.1'), 50));
