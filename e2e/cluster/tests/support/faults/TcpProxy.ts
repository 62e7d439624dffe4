import { connect, createServer, type Server, type Socket } from 'node:net';
import { freePort } from './ports';

interface Address {
  host: string;
  port: number;
}

/** Forwards TCP connections to a service, and records when each one was made. */
export class TcpProxy {
  /** `address:port` */
  readonly host: string;
  /** The time of each connection, by the test's clock. */
  readonly connectionTimes: number[] = [];
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #isPaused = false;

  private constructor(server: Server, host: string) {
    this.#server = server;
    this.host = host;
  }

  static async open(
    address: string,
    target: Address | (() => Promise<Address>),
  ): Promise<TcpProxy> {
    const port = await freePort(address);
    const server = createServer();
    const proxy = new TcpProxy(server, `${address}:${port}`);
    const findTarget =
      typeof target === 'function' ? target : async () => target;
    server.on('connection', incoming => {
      const drop = () => incoming.destroy();
      incoming.on('error', drop);
      findTarget().then(found => proxy.#forward(incoming, found), drop);
    });
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, address, resolve);
    });
    return proxy;
  }

  /** Keeps the connections open, but passes nothing on, like a service that hangs. */
  pause(): void {
    this.#isPaused = true;
    for (const socket of this.#sockets) socket.pause();
  }

  resume(): void {
    this.#isPaused = false;
    for (const socket of this.#sockets) socket.resume();
  }

  close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    return new Promise(resolve => {
      this.#server.close(() => resolve());
    });
  }

  #forward(incoming: Socket, target: Address): void {
    this.connectionTimes.push(Date.now());
    const outgoing = connect(target.port, target.host);
    for (const [socket, other] of [
      [incoming, outgoing],
      [outgoing, incoming],
    ] as const) {
      this.#sockets.add(socket);
      socket.on('error', () => other.destroy());
      socket.on('close', () => {
        this.#sockets.delete(socket);
        other.destroy();
      });
    }
    incoming.pipe(outgoing).pipe(incoming);
    if (this.#isPaused) this.pause();
  }
}
