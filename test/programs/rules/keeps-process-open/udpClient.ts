// A UDP socket that is bound only by its first datagram is no server.
import { createSocket } from 'node:dgram';

const client = createSocket('udp4'); // finds: keeps-process-open: Until it was stopped, the process was kept open by a socket at udpClient.ts:4.
const silent = createSocket('udp4').unref();
client.on('message', () => client.close());
silent.bind(0, '127.0.0.1', () => client.send('ping', silent.address().port, '127.0.0.1', () => console.log('stop me')));
