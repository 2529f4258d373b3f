// One script over the OpenSSH transport, from inside a lab: node ssh-in-lab.mjs JSON, where JSON has the options of
// the transport, the host and the text of the script. Prints its output.
import { opensshTransport } from '../../../src/remote/openssh.ts';
import { systemClock } from '../../../src/lib/system-clock.ts';

const { host, text, ...options } = JSON.parse(process.argv[2] ?? '{}');
const session = await opensshTransport({ ...options, clock: systemClock }).connect(host);
const { stdout } = await session.run({ text });
await session.close();
process.stdout.write(stdout);
