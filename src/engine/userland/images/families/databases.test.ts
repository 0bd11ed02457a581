import { describe, expect, it } from 'vitest'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { LocalNetwork } from '../../../../testing/fixtures/local-network'
import { seconds } from '../../../sim/time'
import { root } from '../../files/user'
import { gzipBytes } from '../../shell/gzip'
import { networkPrograms } from '../../shell/programs/network'
import { bash } from '../../shell/programs/shell/sh'
import { findImage } from '../catalogue'

function newComputer(name: string, tag: string, network?: LocalNetwork) {
  const found = findImage(`docker.io/library/${name}`, tag)
  if (!found.ok) throw new Error(found.missing)
  return new ImageComputer(found.image, { ...networkPrograms, bash }, network)
}

const slowStart = { timeout: seconds(20) }

/** Starts a database whose `/docker-entrypoint-initdb.d` has the scripts. */
function bootWithScripts(
  image: string,
  variables: { readonly [name: string]: string },
  scripts: { readonly [name: string]: string },
) {
  const [name = '', tag = ''] = image.split(':')
  const c = newComputer(name, tag)
  for (const [file, text] of Object.entries(scripts))
    c.computer.files.for(root).write(`/docker-entrypoint-initdb.d/${file}`, text)
  return { c, server: c.boot(undefined, { ...slowStart, variables }) }
}

it.each([
  ['postgres:17', ['psql', '-U', 'postgres', '-c', 'create user reader']],
  ['mysql:8.4', ['mysql', '-pp', '-e', 'grant select on *.* to reader']],
  ['mongo:8', ['mongosh', '--eval', 'db.createUser({user: "reader", roles: ["read"]})']],
])('%s says that privileges have no effect', (image, command) => {
  const { c } = bootWithScripts(image, { POSTGRES_PASSWORD: 'p', MYSQL_ROOT_PASSWORD: 'p' }, {})
  const { code, stderr } = c.run(command)
  expect([code, stderr]).toEqual([0, expect.stringContaining('simulate database privileges')])
})

describe.each([
  ['postgres:17', { POSTGRES_PASSWORD: 'p' }, ['psql', '-U', 'postgres', '-tAc']],
  ['mysql:8.4', { MYSQL_ROOT_PASSWORD: 'p', MYSQL_DATABASE: 'd' }, ['mysql', '-pp', 'd', '-Ne']],
  ['mariadb:11', { MYSQL_ROOT_PASSWORD: 'p', MYSQL_DATABASE: 'd' }, ['mariadb', '-pp', 'd', '-Ne']],
  ['mongo:8', {}, undefined],
])('the init scripts of %s', (image, variables, client) => {
  it.each([
    ['exit 7', 7],
    ['[ a = b ]; echo unreachable', 1],
    ['exit 0', 0],
    ['[ a = a ]', undefined],
  ])('end the container after the sourced `%s` with %s', (script, code) => {
    expect(bootWithScripts(image, variables, { 'a.sh': script }).server.code).toBe(code)
  })

  if (!client) return
  it("may be compressed, and use the entrypoint's functions", () => {
    const { c, server } = bootWithScripts(image, variables, {
      'a.sql.gz': gzipBytes('create table t (n int);'),
      'b.sh': "docker_process_sql <<< 'insert into t values (1);'",
      'c.sql.xz': '',
    })
    expect(c.run([...client, 'select n from t']).stdout).toBe('1\n')
    expect(server.stderr).toContain('c.sql.xz succeeds. It has no effect here')
    expect(bootWithScripts(image, variables, { 'a.sql.gz': 'select 1' }).server.code).toBe(1)
  })
})

it("ends postgres's init script at an error only with ON_ERROR_STOP", () => {
  const codeWith = (flags: string) => {
    const sql = 'create database d;\ncreate database d;'
    const script = `psql ${flags} -U postgres <<END\n${sql}\nEND\n`
    return bootWithScripts('postgres:17', { POSTGRES_PASSWORD: 'p' }, { 'a.sh': script }).server
      .code
  }
  expect([codeWith(''), codeWith('-v ON_ERROR_STOP=1')]).toEqual([undefined, 3])
})

it("has psql's + forms, and calls only a meta-command that doesn't exist invalid", () => {
  const { c } = bootWithScripts('postgres:17', { POSTGRES_PASSWORD: 'p' }, {})
  const psql = (command: string) => c.run(['psql', '-U', 'postgres', '-c', command])
  expect(psql('\\l+').stdout).toMatch(/Size +\| Tablespace/)
  expect(psql('\\du+').stdout).toContain('Description')
  expect(psql('\\dn+').stderr).toContain("doesn't simulate \\dn+")
  expect(psql('\\nope').stderr).toContain('invalid command')
})

describe('redis', () => {
  it('runs commands, and keeps its data across a restart', () => {
    const c = newComputer('redis', '7')
    const redis = c.boot()
    const cli = (line: string) => c.run(['redis-cli', ...line.split(' ')]).stdout
    expect(redis.stdout).toMatch(
      /1:M 01 Jan 2026 00:00:00\.\d{3} \* Ready to accept connections tcp\n$/,
    )
    const cases: readonly (readonly [string, string])[] = [
      ['ping', 'PONG\n'],
      ['set a 1', 'OK\n'],
      ['incr a', '2\n'],
      ['get none', '\n'],
      ['lpush l x y z', '3\n'],
      ['lrange l 0 -1', 'z\ny\nx\n'],
      ['incr l', 'WRONGTYPE Operation against a key holding the wrong kind of value\n\n'],
      ['hset h f v g w', '2\n'],
      ['hgetall h', 'f\nv\ng\nw\n'],
      ['get', "ERR wrong number of arguments for 'get' command\n\n"],
      ['foo', "ERR unknown command 'foo', with args beginning with: \n\n"],
      ['set k v ex 10', 'OK\n'],
      ['ttl k', '10\n'],
      ['config get maxmemory', 'maxmemory\n0\n'],
      ['zadd z 2 two 1 one', '2\n'],
      ['zrange z 0 -1 withscores', 'one\n1\ntwo\n2\n'],
    ]
    for (const [line, expected] of cases) expect([line, cli(line)]).toEqual([line, expected])
    c.advance(seconds(11))
    expect(cli('get k')).toBe('\n')
    redis.process?.signal('TERM')
    c.advance(seconds(1))
    expect(redis.code).toBe(0)
    expect(c.run(['redis-cli', 'ping'])).toMatchObject({
      code: 1,
      stderr: 'Could not connect to Redis at 127.0.0.1:6379: Connection refused\n',
    })
    c.boot()
    expect(cli('get a')).toBe('2\n')
  })

  const bad = 'Bad directive or wrong number of arguments'
  it.each([
    ['7', 'maxmemory: 3mb', bad],
    ['7', 'nosuchthing yes', bad],
    ['8', 'apendonly yes', bad],
    ['7', 'port=6380', bad],
    ['7', 'port abc', "argument couldn't be parsed into an integer"],
    ['7', 'port 70000', 'argument must be between 0 and 65535 inclusive'],
    ['7', 'appendonly true', "argument must be 'yes' or 'no'"],
    ['7', 'appendfsync often', 'argument(s) must be one of the following: everysec, always, no'],
    ['7', 'maxmemory 3 mb', 'wrong number of arguments'],
    ['7', 'save 60', 'Invalid save parameters'],
    ['7', 'replicaof db abc', 'Invalid master port'],
    ['7', 'dir /missing', 'No such file or directory'],
  ])('%s exits at `%s`, in a file or as a flag', (tag, line, reason) => {
    const c = newComputer('redis', tag)
    c.computer.files.for(root).write('/r.conf', `# Tuning\n\n${line}\n`)
    const fromFile = c.run(['redis-server', '/r.conf'])
    expect(fromFile.code).toBe(1)
    expect(fromFile.stdout).toMatch(/^\n\*\*\* FATAL CONFIG FILE ERROR \(Redis [\d.]+\) \*\*\*\n/)
    expect(fromFile.stdout).toContain(`file, at line 3\n>>> '${line}'\n${reason}\n`)
    const fromFlag = c.run(['redis-server', ...`--${line}`.split(' ')])
    expect([fromFlag.code, fromFlag.stdout.split('\n').at(-2)]).toEqual([1, reason])
  })

  it.each([
    ['7', 'lazyfree-lazy-expire'],
    ['8', 'dual-channel-replication-enabled'],
  ])("%s starts with %s, and logs that it isn't simulated", (tag, name) => {
    const c = newComputer('redis', tag)
    const redis = c.boot(['redis-server', '--save', `--${name}`, 'yes', '--MaxMemory 1MB'])
    expect(redis.stdout).toContain(name)
    expect(c.run(['redis-cli', 'config', 'get', 'maxmemory']).stdout).toBe('maxmemory\n1048576\n')
    expect(c.run(['redis-cli', 'config', 'set', 'maxmemry', '1']).stdout).toContain(
      'Unknown option',
    )
  })

  it('includes the files that match a pattern, and keeps its immutable and protected settings', () => {
    const c = newComputer('redis', '7')
    c.computer.files.for(root).write('/tmp/a.conf', 'maxmemory 1mb')
    c.boot(['redis-server', '--include', '/none/*.conf', '--include', '/tmp/*.conf'])
    const config = (...args: string[]) => c.run(['redis-cli', 'config', ...args]).stdout
    expect(config('get', 'maxmemory')).toBe('maxmemory\n1048576\n')
    expect(config('set', 'databases', '4')).toContain("'databases') - can't set immutable config")
    expect(config('set', 'dir', '/tmp')).toContain("'dir') - can't set protected config")
  })

  it('requires authentication if requirepass is set', () => {
    const c = newComputer('redis', '7')
    c.boot(['redis-server', '--requirepass', 'x'])
    expect(c.run(['redis-cli', 'get', 'a']).stdout).toBe('NOAUTH Authentication required.\n\n')
    expect(c.run(['redis-cli', '-a', 'x', 'set', 'a', '1']).stdout).toBe('OK\n')
    expect(c.run(['redis-cli', '-u', 'redis://:x@localhost:6379', 'get', 'a']).stdout).toBe('1\n')
  })
})

describe('postgres', () => {
  it('runs what it knows of init scripts, and skips the rest', () => {
    const sql = `CREATE DATABASE shop;
      \\c shop
      DO $body$ BEGIN PERFORM 1; END $body$;
      CREATE TABLE orders (id int);
      SELECT 'CREATE DATABASE mail' WHERE NOT EXISTS (SELECT FROM pg_database)\\gexec`
    const scripts = { 'a.sql': sql, 'b.sh': 'createdb --username postgres logs' }
    const { c, server } = bootWithScripts('postgres:16', { POSTGRES_PASSWORD: 'p' }, scripts)
    expect(server.stderr).toContain('guessing that the SQL at line 3 succeeds')
    const query = (text: string) =>
      c.run(['psql', 'user=postgres dbname=shop', '-tAc', text]).stdout
    expect(query('select count(*) from orders')).toBe('0\n')
    expect(query('select datname from pg_database')).toMatch(/shop\nmail\nlogs\n$/)
  })

  it('fails if an init script creates the database of POSTGRES_DB again', () => {
    const variables = { POSTGRES_PASSWORD: 'p', POSTGRES_DB: 'shop' }
    const { server } = bootWithScripts('postgres:16', variables, {
      'a.sql': 'create database shop',
    })
    expect(server.code).toBe(3)
  })

  it.each([['-hdb'], ['--host=db'], ['-t', '1', '-d', 'postgres://app@db/shop']])(
    'pg_isready finds the host in %s',
    (...args) => {
      const { stdout } = newComputer('postgres', '16').run(['pg_isready', ...args])
      expect(stdout).toBe('db:5432 - no response\n')
    },
  )

  it.each([
    ['15', 'non-replication superuser connections'],
    ['17', 'roles with the SUPERUSER attribute'],
  ])('%s reserves the last connections for %s', (tag, superusers) => {
    const c = newComputer('postgres', tag)
    const variables = { POSTGRES_PASSWORD: 'p' }
    c.boot(['-c', 'max_connections=4'], { ...slowStart, variables })
    c.start(['psql', '-U', 'postgres', '-c', 'create user app', '-c', 'select pg_sleep(60)'])
    c.advance(seconds(1))
    const { stderr, code } = c.run(['psql', '-U', 'app', 'postgres'])
    expect(stderr).toContain(`FATAL:  remaining connection slots are reserved for ${superusers}\n`)
    expect(code).toBe(2)
    const select = "select usename, wait_event from pg_stat_activity where state = 'active'"
    expect(c.run(['psql', '-U', 'postgres', '-Atc', select]).stdout).toBe(
      'postgres|PgSleep\npostgres|\n',
    )
  })

  it('refuses to initialize without a password', () => {
    const server = newComputer('postgres', '16').boot()
    expect(server.code).toBe(1)
    expect(server.stderr).toMatch(
      /^Error: Database is uninitialized and superuser password is not specified\.\n/,
    )
  })

  it('runs statements from psql', () => {
    const c = newComputer('postgres', '16')
    const server = c.boot(undefined, { ...slowStart, variables: { POSTGRES_PASSWORD: 'p' } })
    expect(server.stderr).toMatch(/LOG: {2}database system is ready to accept connections\n$/)
    const sql = (...args: string[]) => {
      const result = c.run(['psql', '-U', 'postgres', ...args], {
        variables: c.image.variables ?? {},
      })
      return result.stdout + result.stderr
    }
    const cases: readonly (readonly [string, string])[] = [
      [
        'create table t (id serial primary key, name text not null, n int default 3)',
        'CREATE TABLE\n',
      ],
      ["insert into t (name) values ('a'), ('b')", 'INSERT 0 2\n'],
      ["insert into t (name, n) values ('c', null)", 'INSERT 0 1\n'],
      [
        'select * from t',
        ' id | name | n \n----+------+---\n  1 | a    | 3\n  2 | b    | 3\n  3 | c    | \n(3 rows)\n\n',
      ],
      ['select count(*) from t', ' count \n-------\n     3\n(1 row)\n\n'],
      [
        'select id, name from t where n = 3 order by id desc limit 1',
        ' id | name \n----+------\n  2 | b\n(1 row)\n\n',
      ],
      ['update t set n = n + 1 where id = 1', 'UPDATE 1\n'],
      ['delete from t where id = 2', 'DELETE 1\n'],
      [
        'select * from none',
        'ERROR:  relation "none" does not exist\nLINE 1: select * from none\n                      ^\n',
      ],
      ['selec 1', 'ERROR:  syntax error at or near "selec"\nLINE 1: selec 1\n        ^\n'],
      [
        "insert into t (id,name) values (1,'x')",
        'ERROR:  duplicate key value violates unique constraint "t_pkey"\nDETAIL:  Key (id)=(1) already exists.\n',
      ],
      [
        '\\dt',
        '        List of relations\n Schema | Name | Type  |  Owner   \n--------+------+-------+----------\n public | t    | table | postgres\n(1 row)\n\n',
      ],
    ]
    for (const [line, expected] of cases) expect([line, sql('-c', line)]).toEqual([line, expected])
    expect(sql('-tAc', 'select 1')).toBe('1\n')
    expect(sql('-d', 'nope', '-c', 'select 1')).toContain(
      'FATAL:  database "nope" does not exist\n',
    )
    expect(c.run(['pg_isready'], { variables: c.image.variables ?? {} })).toMatchObject({
      code: 0,
      stdout: '/var/run/postgresql:5432 - accepting connections\n',
    })
  })
})

describe('mongo', () => {
  it.each([
    ['3.6', 'mongo', undefined, 0],
    ['5', 'mongo', 1, 1],
    ['latest', 'mongosh', undefined, 1],
  ])('%s handles a root password with a newline', (tag, shell, exitCode, loginCode) => {
    const variables = { MONGO_INITDB_ROOT_USERNAME: 'boss', MONGO_INITDB_ROOT_PASSWORD: 'p\n' }
    const { c, server } = bootWithScripts(`mongo:${tag}`, variables, {})
    expect(server.code).toBe(exitCode)
    expect(server.stdout.includes('U_STRINGPREP_PROHIBITED_ERROR')).toBe(loginCode === 1)
    if (exitCode) expect(c.boot(undefined, { ...slowStart, variables }).code).toBeUndefined()
    expect(c.run([shell, '-u', 'boss', '-p', 'p\n', '--eval', 'show dbs']).code).toBe(loginCode)
  })

  it('accepts the ways in which probes and setup scripts call mongosh', () => {
    const c = newComputer('mongo', '7')
    c.boot(['--replSet', 'rs0'], slowStart)
    const cases: readonly (readonly [readonly string[], string])[] = [
      [['--eval=db.adminCommand("ping").ok'], '1\n'],
      [['--host', 'rs0/localhost:27017,other', '--eval', 'rs.status().set'], 'rs0\n'],
      [['localhost:27017/shop', '--eval', 'db'], 'shop\n'],
      [['--eval', 'try { rs.status(); } catch (e) {\n rs.initiate() }'], ''],
    ]
    for (const [args, stdout] of cases)
      expect(c.run(['mongosh', ...args]), args.join(' ')).toMatchObject({ code: 0, stdout })
  })

  it('accepts the users of an init script, but not a wrong password of root', () => {
    const variables = { MONGO_INITDB_ROOT_USERNAME: 'boss', MONGO_INITDB_ROOT_PASSWORD: 'p' }
    const { c } = bootWithScripts('mongo:7', variables, { 'users.js': 'db.createUser(app)' })
    const codeOf = (...login: string[]) => c.run(['mongosh', ...login, '--eval', 'show dbs']).code
    expect([codeOf('-u', 'app', '-p', 'x'), codeOf('-u', 'boss', '-p', 'x'), codeOf()]).toEqual([
      0, 1, 1,
    ])
  })
})

it('mongo-express waits for the host in its URL, and then connects to the one in SERVER', () => {
  const database = new LocalNetwork('10.0.0.2')
  const login = { MONGO_INITDB_ROOT_USERNAME: 'boss', MONGO_INITDB_ROOT_PASSWORD: 'p' }
  newComputer('mongo', '7', database).boot(undefined, { ...slowStart, variables: login })
  const network = new LocalNetwork('10.0.0.1', { notes: database, mongo: 'name' })
  const variables = {
    ME_CONFIG_MONGODB_SERVER: 'notes',
    ME_CONFIG_MONGODB_ADMINUSERNAME: 'boss',
    ME_CONFIG_MONGODB_ADMINPASSWORD: 'p',
  }
  const app = newComputer('mongo-express', '1.0', network).boot(undefined, {
    ...slowStart,
    variables,
  })
  expect(app.stdout).toMatch(/retrying to connect to mongo:27017 \(10\/10\).*server listening/s)
})

describe('mysql', () => {
  it("loads a dump's tables, and keeps the case of its database", () => {
    const sql = `/*!40101 SET NAMES utf8 */;
# It's a comment.
CREATE DATABASE \`ToDo\`; USE ToDo;
CREATE TABLE tasks (id int); LOCK TABLES tasks WRITE; INSERT INTO tasks VALUES (1);
DELIMITER //
CREATE PROCEDURE reset() BEGIN SELECT 1; DELETE FROM tasks; END //
DELIMITER ;`
    const { c } = bootWithScripts('mysql:8.4', { MYSQL_ROOT_PASSWORD: 'p' }, { 'dump.sql': sql })
    expect(c.run(['mysql', '-pp', 'ToDo', '-Ne', 'select * from tasks']).stdout).toBe('1\n')
  })

  it('runs statements from its client, and keeps its data across a restart', () => {
    const c = newComputer('mysql', '8.4')
    const variables = { MYSQL_ROOT_PASSWORD: 'p', MYSQL_DATABASE: 'shop' }
    const server = c.boot(undefined, { ...slowStart, variables })
    expect(server.stderr).toContain('/usr/sbin/mysqld: ready for connections.')
    const sql = (text: string) => {
      const result = c.run(['mysql', '-uroot', '-pp', 'shop', '-e', text])
      return result.stdout + result.stderr.replace(/^mysql: \[Warning\].*\n/, '')
    }
    expect(sql('create table t (id int auto_increment primary key, name varchar(20))')).toBe('')
    expect(sql("insert into t (name) values ('a'), ('b'); select * from t")).toBe(
      'id\tname\n1\ta\n2\tb\n',
    )
    expect(sql('show tables')).toBe('Tables_in_shop\nt\n')
    expect(sql('select * from none')).toBe(
      "ERROR 1146 (42S02) at line 1: Table 'shop.none' doesn't exist\n",
    )
    expect(c.run(['mysql', '-uroot', '-e', 'select 1']).stderr).toBe(
      "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)\n",
    )
    server.process?.signal('TERM')
    c.advance(seconds(5))
    expect(server.code).toBe(0)
    c.boot(undefined, { ...slowStart, variables })
    expect(sql('select count(*) from t')).toBe('count(*)\n2\n')
  })

  it('refuses to initialize without a root password option', () => {
    const server = newComputer('mariadb', '11').boot()
    expect(server.code).toBe(1)
    expect(server.stderr).toContain('You need to specify one of MARIADB_ROOT_PASSWORD, ')
  })
})

it("formats mysql's results at a terminal as MySQL 9.6 does", () => {
  const { c } = bootWithScripts('mysql:8.4', { MYSQL_ALLOW_EMPTY_PASSWORD: '1' }, {})
  const terminal = { columns: 80, rows: 24, foreground: 0, isRaw: false }
  const outputWith = (flag: string) =>
    c.run(['mysql', flag, '-e', 'select 1 as abc'], { terminal }).stdout
  expect(['-B', '-s', '-ss', '-N'].map(outputWith)).toEqual([
    'abc\n1\n',
    'abc\n1\n',
    '1\n',
    '+---+\n| 1 |\n+---+\n',
  ])
})
