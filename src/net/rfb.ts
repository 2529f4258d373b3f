// A VNC viewer without a window: it keeps the picture of a screen behind a WebSocket, and presses keys.
// One byte per pixel (RRRGGGBB) and the raw encoding, which every server has. Shared: other viewers stay connected.
// Manual: RFC 6143
import { Agent, WebSocket } from 'undici';
import { connector } from './http.ts';
import type { HttpTrust } from './http.ts';

export interface ScreenTarget {
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly trust: HttpTrust;
}

export interface Picture {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint8Array;
}

export interface Screen {
  /** Undefined until the first one has arrived. */
  picture(): Picture | undefined;
  /** Resolves with the next change. Rejects when the connection has ended. */
  changed(): Promise<Picture>;
  /** How many WebSocket messages have arrived; a portal sends a heartbeat as text. */
  messages(): number;
  press(keysym: number): void;
  close(): void;
}

const NO_AUTHENTICATION = 1;
const [RAW, DESKTOP_SIZE] = [0, -223];
const SET_PIXEL_FORMAT = [0, 0, 0, 0, 8, 8, 0, 1, 0, 7, 0, 7, 0, 3, 5, 2, 0, 0, 0, 0];
const SET_ENCODINGS = [2, 0, 0, 2, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0x21];

/** Returns at once; `changed` tells whether it opened. */
export function openScreen({ url, headers, trust }: ScreenTarget): Screen {
  const dispatcher = new Agent({ connect: connector(trust) });
  const wire = new Wire(new WebSocket(url, { protocols: ['binary'], dispatcher, ...(headers && { headers }) }));
  let picture: Picture | undefined;
  let next = promised<Picture>();
  const watch = async (): Promise<void> => {
    try {
      for await (picture of pictures(wire)) {
        next.resolve(picture);
        next = promised();
      }
    } catch (error) {
      next.reject(error);
      wire.close();
      await dispatcher.destroy();
    }
  };
  void watch();
  return {
    picture: () => picture,
    changed: () => next.promise,
    messages: () => wire.messages,
    press: (keysym) => wire.send([1, 0].flatMap((down) => [4, down, 0, 0, 0, 0, ...short(keysym)])),
    close: () => wire.close(),
  };
}

async function* pictures(wire: Wire): AsyncGenerator<Picture> {
  let picture = await handshake(wire);
  wire.send([...SET_PIXEL_FORMAT, ...SET_ENCODINGS]);
  let isWhole = false;
  /* oxlint-disable no-await-in-loop */
  for (;;) {
    wire.send([3, Number(isWhole), 0, 0, 0, 0, ...short(picture.width), ...short(picture.height)]);
    const before = picture;
    for (let left = await nextUpdate(wire); left > 0; left -= 1) picture = await rectangle(wire, picture);
    isWhole = picture === before;
    if (isWhole) yield picture;
  }
  /* oxlint-enable no-await-in-loop */
}

async function handshake(wire: Wire): Promise<Picture> {
  const greeting = (await wire.read(12)).toString('latin1');
  if (greeting !== 'RFB 003.008\n') throw new Error(`the screen says ${JSON.stringify(greeting)}`);
  wire.send([...Buffer.from(greeting)]);
  const offered = await wire.read((await wire.read(1)).readUInt8());
  if (!offered.includes(NO_AUTHENTICATION)) throw new Error('the screen asks for a password');
  wire.send([NO_AUTHENTICATION]);
  if ((await wire.read(4)).readUInt32BE() !== 0) throw new Error('the screen refused the connection');
  wire.send([1]);
  const init = await wire.read(24);
  await wire.read(init.readUInt32BE(20));
  return blank(init.readUInt16BE(0), init.readUInt16BE(2));
}

/** Resolves with the number of its rectangles. Bell and clipboard are passed over. */
async function nextUpdate(wire: Wire): Promise<number> {
  const type = (await wire.read(1)).readUInt8();
  if (type === 0) return (await wire.read(3)).readUInt16BE(1);
  if (type === 3) await wire.read((await wire.read(7)).readUInt32BE(3));
  else if (type !== 2) throw new Error(`the screen sent the unknown message ${type}`);
  return nextUpdate(wire);
}

/** Paints into the picture, or resolves with a blank one of the new size. */
async function rectangle(wire: Wire, picture: Picture): Promise<Picture> {
  const head = await wire.read(12);
  const [x = 0, y = 0, width = 0, height = 0] = [0, 2, 4, 6].map((at) => head.readUInt16BE(at));
  const encoding = head.readInt32BE(8);
  if (encoding === DESKTOP_SIZE) return blank(width, height);
  if (encoding !== RAW) throw new Error(`the screen sent the unknown encoding ${encoding}`);
  const pixels = await wire.read(width * height);
  for (let row = 0; row < height; row += 1)
    picture.pixels.set(pixels.subarray(row * width, (row + 1) * width), (y + row) * picture.width + x);
  return picture;
}

function blank(width: number, height: number): Picture {
  return { width, height, pixels: new Uint8Array(width * height) };
}

function short(value: number): readonly number[] {
  return [value >> 8, value & 0xff];
}

/** The messages of a WebSocket as one stream of bytes. */
class Wire {
  messages = 0;
  readonly #socket: WebSocket;
  #chunks: Buffer[] = [];
  #length = 0;
  #ended: Error | undefined;
  #wake = (): void => undefined;

  constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.binaryType = 'arraybuffer';
    socket.addEventListener('message', ({ data }: { readonly data: unknown }) => {
      this.messages += 1;
      if (!(data instanceof ArrayBuffer)) return;
      this.#chunks.push(Buffer.from(data));
      this.#length += data.byteLength;
      this.#wake();
    });
    socket.addEventListener('error', () => this.#end('the WebSocket was refused or broke'));
    socket.addEventListener('close', ({ code, reason }) => this.#end(`the WebSocket was closed: ${code} ${reason}`));
  }

  async read(length: number): Promise<Buffer> {
    while (this.#length < length || this.#ended !== undefined) {
      if (this.#ended !== undefined) throw this.#ended;
      // oxlint-disable-next-line no-await-in-loop
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    const all = this.#chunks.length === 1 ? (this.#chunks[0] ?? Buffer.alloc(0)) : Buffer.concat(this.#chunks);
    this.#chunks = [all.subarray(length)];
    this.#length -= length;
    return all.subarray(0, length);
  }

  send(bytes: readonly number[]): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(Uint8Array.from(bytes));
  }

  close(): void {
    this.#end('the screen was closed');
    this.#socket.close();
  }

  #end(why: string): void {
    this.#ended ??= new Error(why.trim());
    this.#wake();
  }
}

interface Promised<T> {
  readonly promise: Promise<T>;
  readonly resolve: (value: T) => void;
  readonly reject: (error: unknown) => void;
}

/** Nobody need wait for it. */
function promised<T>(): Promised<T> {
  let settle: Omit<Promised<T>, 'promise'> = { resolve: () => undefined, reject: () => undefined };
  const promise = new Promise<T>((resolve, reject) => (settle = { resolve, reject }));
  promise.catch(() => undefined);
  return { promise, ...settle };
}
