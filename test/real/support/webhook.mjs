// Prints every alert that it is sent, a line of JSON each; those of one message have one time. Arguments: address and port.
import { createServer } from 'node:http';

const [address, port] = process.argv.slice(2);

createServer((request, response) => {
  let body = '';
  request.on('data', (part) => (body += part));
  request.on('end', () => {
    const at = Date.now();
    for (const { status, labels, annotations } of JSON.parse(body).alerts) {
      process.stdout.write(`${JSON.stringify({ at, status, labels, annotations })}\n`);
    }
    response.end();
  });
}).listen(Number(port), address);
