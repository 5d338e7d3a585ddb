// One server of your cluster.
// Its flags are --id, --members, --first-start, --listen, --http and --folder.

import { runServer } from '../src/runServer.ts';
import { Machine } from './machine.ts';

await runServer(new Machine());
