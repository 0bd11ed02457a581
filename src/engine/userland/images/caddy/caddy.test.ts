import { expect, it } from 'vitest'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { seconds } from '../../../sim/time'
import { root } from '../../files/user'
import { networkPrograms } from '../../shell/programs/network'
import { findImage } from '../catalogue'

const caddyfile = `(unused) {
  respond "snippet"
}
http://a.test, http://a.test:81 {
  respond "a"
}
http://b.test http://*.b.test {
  respond "b"
}
http://c.test:81 {
  respond "c"
}
:81 {
  respond "any"
}
`

it('serves several sites on one port by their host names, and logs what differs', () => {
  const found = findImage('docker.io/library/caddy', '2')
  if (!found.ok) throw new Error(found.missing)
  const c = new ImageComputer(found.image, networkPrograms)
  c.computer.files.for(root).write('/etc/caddy/Caddyfile', caddyfile)
  const server = c.boot(undefined, { timeout: seconds(5) })
  const get = (host: string, port = 80) =>
    c.run(['wget', '-qO-', '--header', `Host: ${host}:${port}`, `http://localhost:${port}`]).stdout
  expect(server.code).toBeUndefined()
  expect([get('a.test'), get('B.test'), get('www.b.test')]).toEqual(['a', 'b', 'b'])
  expect([get('a.test', 81), get('c.test', 81), get('b.test', 81)]).toEqual(['a', 'c', 'any'])
  expect(server.stderr).toContain('the host names a.test, b.test, *.b.test, c.test, so')
})
