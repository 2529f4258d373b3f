// Both ends of a load balancer with the PROXY protocol: node proxy-traffic.mjs MEMBER-ADDRESS MEMBER-PORT FRONT-ADDRESS.
// The member answers with the PROXY header it got. The client connects to port 80 ten times a second, whatever is
// outstanding, and prints one JSON line per connection: when it began, its own address and port, and the answer if any.
import { connect, createServer } from 'node:net';

const [member, port, front] = process.argv.slice(2);

createServer((socket) => {
  socket.on('error', () => socket.destroy());
  socket.once('data', (data) => socket.end(data.toString().split('\r\n')[0]));
}).listen(Number(port), member);

setInterval(() => {
  const seen = { at: Date.now(), client: '', header: '' };
  const socket = connect({ host: front, port: 80, timeout: 1000 }, () => {
    Object.assign(seen, { client: socket.localAddress, port: socket.localPort });
    socket.write('hello\n');
  });
  socket.on('data', (data) => (seen.header += data.toString()));
  socket.on('timeout', () => socket.destroy());
  socket.on('error', () => socket.destroy());
  socket.on('close', () => process.stdout.write(`${JSON.stringify(seen)}\n`));
}, 100);
