import { connect, createServer, type Server, type Socket } from 'node:net';
import { freePort } from './ports';

interface Address {
  host: string;
  port: number;
}

/** A proxy in front of a service. Pods connect through it, and it records when. */
export class Door {
  /** `address:port` */
  readonly host: string;
  /** The time of each connection, by the test's clock. */
  readonly knocks: number[] = [];
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor(server: Server, host: string) {
    this.#server = server;
    this.host = host;
  }

  static async open(
    address: string,
    target: Address | (() => Promise<Address>),
  ): Promise<Door> {
    const port = await freePort(address);
    const server = createServer();
    const door = new Door(server, `${address}:${port}`);
    const findTarget =
      typeof target === 'function' ? target : async () => target;
    server.on('connection', incoming => {
      const drop = () => incoming.destroy();
      incoming.on('error', drop);
      findTarget().then(found => door.#passOn(incoming, found), drop);
    });
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, address, resolve);
    });
    return door;
  }

  close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    return new Promise(resolve => {
      this.#server.close(() => resolve());
    });
  }

  #passOn(incoming: Socket, target: Address): void {
    this.knocks.push(Date.now());
    const onward = connect(target.port, target.host);
    for (const [socket, other] of [
      [incoming, onward],
      [onward, incoming],
    ] as const) {
      this.#sockets.add(socket);
      socket.on('error', () => other.destroy());
      socket.on('close', () => {
        this.#sockets.delete(socket);
        other.destroy();
      });
    }
    incoming.pipe(onward).pipe(incoming);
  }
}
