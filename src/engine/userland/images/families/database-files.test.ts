import { describe, expect, it } from 'vitest'
import type { StartedCommand } from '../../../../testing/fixtures/computer'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { minutes, seconds } from '../../../sim/time'
import { newDirectory } from '../../files/node'
import { FileTree } from '../../files/tree'
import { root } from '../../files/user'
import { findImage } from '../catalogue'

type Variables = { readonly [name: string]: string }

const newDisk = () =>
  new FileTree(newDirectory({}, [['lost+found', newDirectory({ mode: 0o700 })]]))

/** Starts a new container of an image, with a disk at `path`. */
function container(
  image: string,
  mount: { readonly path: string; readonly disk: FileTree },
  { variables = {}, args }: { variables?: Variables; args?: readonly string[] } = {},
) {
  const [name, tag = ''] = image.split(':')
  const found = findImage(`docker.io/library/${name}`, tag)
  if (!found.ok) throw new Error(found.missing)
  const c = new ImageComputer(found.image)
  c.computer.files.for(root).makeDirectory(mount.path)
  c.computer.files.mount({ at: mount.path, tree: mount.disk })
  const server: StartedCommand = c.boot(args, { variables, timeout: seconds(10) })
  return {
    server,
    advance: (duration: number) => c.advance(duration),
    log: () => server.stdout + server.stderr,
    run(...command: readonly string[]) {
      const { stdout, stderr } = c.run(command, { variables: c.image.variables ?? {} })
      return stdout + stderr.replace(/^mysql: \[Warning\].*\n/, '')
    },
    stop(signal: 'TERM' | 'KILL') {
      c.computer.sleep(1).onDone(() => server.process?.signal(signal))
      c.advance(seconds(2))
    },
  }
}

describe('redis', () => {
  const start = (disk: FileTree, ...args: readonly string[]) => {
    const redis = container('redis:7', { path: '/data', disk }, { args })
    return { ...redis, cli: (line: string) => redis.run('redis-cli', ...line.split(' ')).trim() }
  }

  it('loses the writes after the last save point in a crash', () => {
    const disk = newDisk()
    const first = start(disk, '--save', '60', '1')
    first.cli('set early é')
    first.advance(minutes(1))
    expect(first.log()).toContain('1 changes in 60 seconds. Saving...')
    first.cli('set late 1')
    first.stop('KILL')
    const second = start(disk)
    expect(second.cli('keys *')).toBe('early')
    expect(second.cli('get early')).toBe('é')
  })

  it('replays every write from the append-only file, with its database and expiry', () => {
    const disk = newDisk()
    const first = start(disk, '--appendonly', 'yes')
    for (const line of ['incr n', 'incr n', '-n 3 set other 1', 'set brief 1 ex 5']) first.cli(line)
    const expiry = Number(first.cli('ttl brief'))
    first.stop('KILL')
    const second = start(disk, '--appendonly', 'yes')
    expect([second.cli('get n'), second.cli('-n 3 get other')]).toEqual(['2', '1'])
    expect(Number(second.cli('ttl brief'))).toBeLessThanOrEqual(expiry)
  })

  const usedBytes = ({ cli }: ReturnType<typeof start>) =>
    Number(/used_memory:(\d+)/.exec(cli('info memory'))?.[1])
  const value = 'x'.repeat(100_000)
  const oom = "OOM command not allowed when used memory > 'maxmemory'."

  it('refuses only the writes that add data above maxmemory, as Redis 7.0.15 does', () => {
    const redis = start(newDisk(), '--maxmemory', '2mb')
    const empty = usedBytes(redis)
    for (const key of 'abc') redis.cli(`set ${key} ${value}`)
    const cases = [
      ['config set maxmemory 2m', 'OK'],
      ['config get maxmemory', 'maxmemory\n2000000'],
      [
        'config set maxmemory 2Mi',
        "ERR CONFIG SET failed (possibly related to argument 'maxmemory') - argument must be a memory value",
      ],
      ['config set maxmemory 1mb', 'OK'],
      ['incr n', oom],
      ['strlen a', '100000'],
      ['ping', 'PONG'],
      ['rename a z', 'OK'],
      ['del z b', '2'],
      ['rpush list one two', '2'],
      ['lpop list', 'one'],
      ['del list c', '2'],
    ]
    expect(cases.map(([line = '']) => [line, redis.cli(line)])).toEqual(cases)
    expect(usedBytes(redis)).toBe(empty)
  })

  it.each([
    ['allkeys-lru', 'a c d'],
    ['volatile-lru', 'a b d'],
    ['volatile-ttl', 'b c d'],
  ])('evicts by %s, and keeps %s after a crash', (policy, keys) => {
    const disk = newDisk()
    const first = start(disk, '--appendonly', 'yes')
    for (const rest of ['a # ex 500', 'b #', 'c # ex 900', 'd #'])
      first.cli(`set ${rest.replace('#', value)}`)
    first.cli('get a')
    first.cli(`config set maxmemory-policy ${policy} maxmemory ${usedBytes(first) - 1}`)
    first.stop('KILL')
    expect(start(disk, '--appendonly', 'yes').cli('keys *').split('\n').sort().join(' ')).toBe(keys)
  })

  it('does not start with a size in the units of Kubernetes', () => {
    const { server, log } = start(newDisk(), '--maxmemory', '2Mi')
    expect(server.code).toBe(1)
    expect(log()).toContain(`>>> 'maxmemory "2Mi"'\nargument must be a memory value`)
  })

  it('refuses writes after a background save has failed, until a save succeeds', () => {
    const disk = newDisk()
    const redis = start(disk)
    disk.bytesMax = 0
    redis.cli('bgsave')
    expect(redis.cli('set a 1')).toMatch(/^MISCONF Redis is configured to save RDB snapshots/)
    expect([redis.cli('ping').slice(0, 7), redis.cli('echo x')]).toEqual(['MISCONF', 'x'])
    disk.bytesMax = 1_000
    expect([redis.cli('save'), redis.cli('set a 1')]).toEqual(['OK', 'OK'])
  })
})

describe('postgres', () => {
  const path = '/var/lib/postgresql/data'
  const variables = { POSTGRES_PASSWORD: 'p', PGDATA: `${path}/pgdata` }
  const start = (disk: FileTree, image = 'postgres:17') => {
    const postgres = container(image, { path, disk }, { variables })
    return {
      ...postgres,
      sql: (sql: string) => postgres.run('psql', '-U', 'postgres', '-tAc', sql),
    }
  }

  it('refuses a mount point as its data directory, and version 18 refuses the old one', () => {
    const options = { variables: { POSTGRES_PASSWORD: 'p' } }
    const logOf = (image: string) => container(image, { path, disk: newDisk() }, options).log()
    expect(logOf('postgres:17')).toContain('It contains a lost+found directory')
    expect(logOf('postgres:18')).toContain(`${path} (unused mount/volume)`)
  })

  it('recovers committed rows after a crash, but not a row that did not fit on the disk', () => {
    const disk = newDisk()
    const first = start(disk)
    first.sql('create table t (n int); insert into t values (1)')
    disk.bytesMax = disk.written
    expect(first.sql('insert into t values (2)')).toContain('No space left on device')
    expect(first.sql('select n from t')).toBe('1\n')
    first.stop('KILL')
    const second = start(disk)
    expect(second.log()).toContain('not properly shut down; automatic recovery in progress')
    expect(second.sql('select n from t')).toBe('1\n')
    second.stop('TERM')
    expect(start(disk).log()).toContain('database system was shut down at')
  })

  it('refuses the data of another major version', () => {
    const disk = newDisk()
    start(disk, 'postgres:16').stop('TERM')
    expect(start(disk).log()).toContain('initialized by PostgreSQL version 16')
  })
})

describe('mysql', () => {
  const start = (disk: FileTree, password: string, image = 'mysql:8.4') =>
    container(
      image,
      { path: '/var/lib/mysql', disk },
      { variables: { MYSQL_ROOT_PASSWORD: password } },
    )

  it('keeps its first password until ALTER USER changes it', () => {
    const disk = newDisk()
    start(disk, 'old').stop('TERM')
    const mysql = start(disk, 'new')
    const sql = (password: string, text: string) => mysql.run('mysql', `-p${password}`, '-Ne', text)
    expect(sql('new', 'select 1')).toContain('Access denied')
    sql('old', "alter user 'root'@'%' identified by 'new'")
    expect(sql('new', 'select 1')).toBe('1\n')
  })

  it('waits for the lock of a server that runs on the same files', () => {
    const disk = newDisk()
    const first = start(disk, 'p')
    const second = start(disk, 'p')
    expect(second.log()).toMatch(/Unable to lock .\/ibdata1 error: 11\n$/)
    first.stop('KILL')
    second.advance(seconds(2))
    expect(second.log()).toMatch(/XA crash recovery finished.*ready for connections/s)
  })

  it('5.7 refuses a data directory with lost+found', () => {
    expect(start(newDisk(), 'p', 'mysql:5.7').log()).toContain('the data directory has files in it')
  })
})

it('mongo locks its data directory, and keeps its documents after a crash', () => {
  const mount = { path: '/data/db', disk: newDisk() }
  const first = container('mongo:8', mount)
  first.run('mongosh', '--eval', 'db.orders.insertOne({ tea: 2 })')
  expect(container('mongo:8', mount).log()).toContain('DBPathInUse')
  first.stop('KILL')
  const second = container('mongo:8', mount)
  expect(second.log()).toContain('Detected unclean shutdown')
  expect(second.run('mongosh', '--eval', 'db.orders.countDocuments()')).toBe('1\n')
})

it.each([
  ['15', 'superuser_reserved_connections (3) must be less than max_connections (3)'],
  [
    '17',
    '"superuser_reserved_connections" (3) plus "reserved_connections" (0) must be less than "max_connections" (3)',
  ],
])("postgres:%s doesn't start if all connections are reserved", (tag, message) => {
  const options = { variables: { POSTGRES_PASSWORD: 'x' }, args: ['--max_connections=3'] }
  const postgres = container(`postgres:${tag}`, { path: '/mnt', disk: newDisk() }, options)
  expect(postgres.log()).toContain(`\npostgres: ${message}\n`)
})
