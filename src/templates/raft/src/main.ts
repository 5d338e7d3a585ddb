// Runs one server of the key-value store.
//
// node src/main.ts --id a --first-start --members a=127.0.0.1:7001,b=127.0.0.1:7002,c=127.0.0.1:7003 --http 127.0.0.1:8001

import { runServer } from './runServer.ts';

await runServer();
