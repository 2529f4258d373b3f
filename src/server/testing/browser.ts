// Requests as a browser sends them, with any header that a test wants, also those that real clients do not let one choose.
import { request } from 'node:http';

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  readonly text: string;
}

export interface Asked {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export class TestBrowser {
  readonly #port: number;
  #cookie = '';

  constructor(port: number) {
    this.#port = port;
  }

  /** Of our own pages, unless the headers say otherwise. */
  async ask(path: string, { method = 'GET', headers = {}, body }: Asked = {}): Promise<Answer> {
    const host = `127.0.0.1:${this.#port}`;
    const own = {
      host,
      ...(this.#cookie === '' ? {} : { cookie: this.#cookie }),
      ...(method === 'GET' ? {} : { origin: `http://${host}` }),
    };
    return new Promise((resolve, reject) => {
      const options = { host: '127.0.0.1', port: this.#port, path, method, headers: { ...own, ...headers } };
      const sent = request(options, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
        response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, text }));
        response.on('error', reject);
      });
      sent.on('error', reject);
      sent.end(body);
    });
  }

  /** Opens a link and keeps the cookie. */
  async enter(token: string): Promise<Answer> {
    return this.#keep(await this.ask(`/log-in?token=${token}`));
  }

  async logIn(user: string, password: string): Promise<Answer> {
    const body = new URLSearchParams({ user, password }).toString();
    return this.#keep(await this.ask('/log-in', { method: 'POST', body }));
  }

  #keep(answer: Answer): Answer {
    const [cookie = ''] = [answer.headers['set-cookie'] ?? []].flat();
    if (cookie !== '') this.#cookie = cookie.split(';')[0] ?? '';
    return answer;
  }

  /** What a stream says until `enough`. */
  async listen(path: string, enough: (text: string) => boolean): Promise<string> {
    return new Promise((resolve, reject) => {
      const headers = { host: `127.0.0.1:${this.#port}`, cookie: this.#cookie };
      const sent = request({ host: '127.0.0.1', port: this.#port, path, headers }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk;
          if (!enough(text)) return;
          sent.destroy();
          resolve(text);
        });
        response.on('end', () => resolve(text));
        response.on('error', () => resolve(text));
      });
      sent.on('error', reject);
      sent.end();
    });
  }
}
