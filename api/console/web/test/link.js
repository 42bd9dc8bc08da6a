// A link on loopback that a test can cut.
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'

/** Relays connections to an address. While it is cut, it drops them. */
export async function openLink(target) {
  const [host, port] = target.split(':')
  const sockets = new Set()
  let isCut = false
  /** The bytes that may still come from the target before the link is cut. */
  let allowance = Infinity
  function cut() {
    isCut = true
    for (const socket of sockets) socket.destroy()
  }
  const server = createServer((socket) => {
    if (isCut) return socket.destroy()
    sockets.add(socket)
    const far = connect({ host, port })
    pipeline(socket, far, socket, () => sockets.delete(socket))
    far.on('data', ({ length }) => (allowance -= length) < 0 && cut())
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return {
    address: `127.0.0.1:${server.address().port}`,
    cut,
    isCut: () => isCut,
    mend(bytes = Infinity) {
      isCut = false
      allowance = bytes
    },
  }
}
