// One server of your cluster. It takes the flags --id, --members, --first-start, --listen, --http and --folder.

import { runServer } from '../src/runServer.ts';
import { Machine } from './machine.ts';

await runServer(new Machine());
