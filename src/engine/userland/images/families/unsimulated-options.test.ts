import { expect, it } from 'vitest'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { seconds } from '../../../sim/time'
import { root } from '../../files/user'
import { networkPrograms } from '../../shell/programs/network'
import { systemPrograms } from '../../shell/programs/system'
import { findImage } from '../catalogue'
import { makeDirectories } from '../servers/data-files'

const passwords: { readonly [name: string]: string } = {
  postgres: 'POSTGRES_PASSWORD',
  postgresql: 'POSTGRES_PASSWORD',
  mysql: 'MYSQL_ROOT_PASSWORD',
  mariadb: 'MARIADB_ROOT_PASSWORD',
}

/** Returns a container of an image. `start` restarts its server and returns the notices' subjects. */
function container(image: string) {
  const [name = '', tag = ''] = image.split(':')
  const found = findImage(`docker.io/${name}`, tag)
  if (!found.ok) throw new Error(found.missing)
  const c = new ImageComputer(found.image, { ...networkPrograms, ...systemPrograms })
  const password = passwords[name.replace(/.*\//, '')]
  const variables = password ? { [password]: 'sesame' } : {}
  return {
    run: (line: string) => c.run(line.split(' ')),
    write(path: string, text: string): void {
      const files = c.computer.files.for(root)
      makeDirectories(files, path.replace(/\/[^/]*$/, ''))
      files.write(path, text)
    },
    start(args?: readonly string[]): readonly string[] {
      const server = c.boot(args, { variables, timeout: seconds(30) })
      expect(server.code).toBeUndefined()
      server.process?.signal('TERM')
      c.advance(seconds(2))
      return (server.stdout + server.stderr).match(/(?<=doesn't simulate ).*(?=, so )/g) ?? []
    },
  }
}

const data = '/var/lib/postgresql/data'

it.each([
  [
    'library/postgres:17',
    `${data}/postgresql.conf`,
    "# fsync = off\nlisten_addresses = '*'\nport = 5433\nmax_connections = 5\nwork_mem = 1MB # low\n",
    ['the settings port and work_mem'],
  ],
  [
    'library/postgres:17',
    `${data}/pg_hba.conf`,
    'local all all trust\nhost  shop all 10.0.0.0/8 reject\nhost all all all md5\n',
    ['"host shop all 10.0.0.0/8 reject" in pg_hba.conf'],
  ],
  [
    'library/postgres:17',
    `${data}/pg_hba.conf`,
    'local all all trust\n',
    ["the removal of pg_hba.conf's rule for all hosts"],
  ],
  [
    'library/mysql:8.4',
    '/etc/mysql/conf.d/replica.cnf',
    '[mysqld]\nserver-id=101\nsuper-read-only\n',
    ['the setting super-read-only'],
  ],
  [
    'bitnami/mariadb:12.0.2',
    '/opt/bitnami/mariadb/conf/my.cnf',
    '[mysqld]\nport=3306\nbind-address=*\nmax_connections=5\nwait_timeout=5\n',
    ['the setting wait_timeout'],
  ],
  [
    'bitnami/postgresql:17.6.0',
    '/bitnami/postgresql/conf/conf.d/override.conf',
    'fsync = off\n',
    ['the file /bitnami/postgresql/conf/conf.d/override.conf'],
  ],
  [
    'bitnami/mongodb:8.0.13',
    '/opt/bitnami/mongodb/conf/mongodb.conf',
    'net: { port: 1 }\n',
    ['the file /opt/bitnami/mongodb/conf/mongodb.conf'],
  ],
  [
    'library/caddy:2',
    '/etc/caddy/Caddyfile',
    '{\n admin off\n}\n:80 {\n root /srv\n encode gzip\n file_server browse\n respond /up "a\nb" 200\n}\n',
    ['the directives encode and file_server browse', 'the matcher /up'],
  ],
])('%s has no notice by default, and has one after a change to %s', (image, path, text, names) => {
  const server = container(image)
  expect(server.start()).toEqual([])
  server.write(path, text)
  expect(server.start()).toEqual(names)
})

it.each([
  ['library/mongo:8', ['--config', '/etc/mongod.conf'], '--config'],
  ['hashicorp/http-echo:1.0', ['-text', '-tea', '-status-code=500', '-listen=:80'], '-status-code'],
  ['traefik/whoami:latest', ['--verbose', '--port', '81'], '--verbose'],
])('%s has a notice for %j', (image, args, name) => {
  expect(container(image).start(args)).toEqual([name])
})

it.each(['--pset', '--record-separator', '--table-attr'])('psql skips the value of %s', (name) => {
  const server = container('library/postgres:17')
  expect(server.run(`psql ${name} --zzz`).stderr).toContain(`doesn't simulate ${name}, so`)
})

it('getent and telnet have a notice for a flag, and skip its value', () => {
  const getent = container('library/debian:bookworm').run('getent -s files passwd root')
  expect(getent.stderr).toContain("doesn't simulate -s, so")
  expect(getent.stdout).toMatch(/^root:/)
  const telnet = container('library/busybox:1.37').run('telnet -l ada 127.0.0.1 1')
  expect(telnet.stderr).toMatch(/doesn't simulate -l, so.*Connection refused/s)
})

it.each([
  ['library/postgres:17', 'psql -XAt --zzz -c select', '--zzz'],
  ['library/postgres:17', 'pg_isready -q -t 1 -Z', '-Z'],
  ['library/mysql:8.4', 'mysql -uroot -Ne select --vertical', '--vertical'],
  ['library/mysql:8.4', 'mysqladmin --wait=5 ping', '--wait'],
  ['library/redis:8', 'redis-cli --scan', '--scan'],
  ['library/mongo:8', 'mongosh --quiet --tls', '--tls'],
  ['library/caddy:2', 'caddy version --watch', '--watch'],
  ['library/alpine:3.22', 'apk --allow-untrusted', '--allow-untrusted'],
  ['library/busybox:1.37', 'traceroute -m 3', '-m'],
  ['nicolaka/netshoot:latest', 'host -a', '-a'],
])('in %s, %s has a notice for %s', (image, line, name) => {
  expect(container(image).run(line).stderr).toContain(`doesn't simulate ${name}, so it has`)
})
