import { describe, expect, it } from 'vitest'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { seconds } from '../../../sim/time'
import { root } from '../../files/user'
import { bash } from '../../shell/programs/shell/sh'
import { findImage } from '../catalogue'

const products = {
  postgres: {
    tag: '17',
    variables: { POSTGRES_PASSWORD: 'p' },
    client: ['psql', '-U', 'postgres', '-qtA'],
    sleep: 'select pg_sleep(5)',
  },
  mysql: {
    tag: '8.4',
    variables: { MYSQL_ALLOW_EMPTY_PASSWORD: '1', MYSQL_DATABASE: 'd' },
    client: ['mysql', '-N', 'd'],
    sleep: 'select sleep(5)',
  },
}

/** Starts a server whose table `t` has a row with the key 1. */
function start(name: keyof typeof products, initScript?: string) {
  const { tag, variables, client, sleep } = products[name]
  const found = findImage(`docker.io/library/${name}`, tag)
  if (!found.ok) throw new Error(found.missing)
  const c = new ImageComputer(found.image, { bash })
  const files = c.computer.files.for(root)
  const setup = 'create table t (n int primary key); insert into t values (1);'
  files.write('/docker-entrypoint-initdb.d/a.sql', setup)
  if (initScript) files.write('/docker-entrypoint-initdb.d/b.sh', initScript)
  const boot = () => c.boot(undefined, { variables, timeout: seconds(20) })
  const server = boot()
  const script = (input: string, ...flags: string[]) => c.run([...client, ...flags], { input })
  return {
    c,
    files,
    script,
    rows: () => script('select n from t order by n;').stdout.trim().split('\n').join(' '),
    /** Starts a client that sleeps between two parts of its script. */
    pause(before: string, after: string) {
      const started = c.start(client, { input: `${before}; ${sleep}; ${after};` })
      c.advance(seconds(1))
      return started
    },
    crash() {
      c.computer.sleep(1).onDone(() => server.process?.signal('KILL'))
      c.advance(seconds(10))
      boot()
    },
  }
}

describe.each(['postgres', 'mysql'] as const)('a transaction in %s', (name) => {
  it.each([
    ['begin; delete from t; rollback;', '1'],
    ['begin;\nupdate t set n = 2;\nrollback;\ninsert into t values (3);', '1 3'],
    ['start transaction;\ninsert into t values (2);\ncommit;', '1 2'],
    ['begin; insert into t values (2);', '1'],
  ])('leaves, after %j, the rows %s', (sql, rows) => {
    const db = start(name)
    expect([db.script(sql).stderr, db.rows()]).toEqual(['', rows])
  })

  it.each([
    ['rollback', '1 3'],
    ['commit', '2 3'],
  ])("hides its rows until its %s, which keeps another client's", (end, rows) => {
    const db = start(name)
    db.pause('begin; update t set n = 2', end)
    db.script('insert into t values (3);')
    expect(db.rows()).toBe('1 3')
    db.c.advance(seconds(5))
    expect(db.rows()).toBe(rows)
  })

  it.each([
    ['update t set n = 2', 'update t set n = 3', '3'],
    ['insert into t values (2)', 'insert into t values (2)', '1 2'],
    ['delete from t', 'alter table t add m int', '1'],
  ])('is refused if its `%s` meets a committed `%s`', (own, other, rows) => {
    const db = start(name)
    const client = db.pause(`begin; ${own}`, 'commit')
    db.script(`${other};`)
    db.c.advance(seconds(5))
    expect(client.stderr).toContain("doesn't simulate locks")
    expect(db.rows()).toBe(rows)
  })

  it('is lost if the server dies before COMMIT, even if another client has written', () => {
    const db = start(name)
    db.pause('insert into t values (2); begin; insert into t values (3)', 'commit')
    db.script('insert into t values (4);')
    db.crash()
    expect(db.rows()).toBe('1 2 4')
  })

  it('spans the lines of an init script', () => {
    const script = 'docker_process_sql <<END\nbegin;\ndelete from t;\nrollback;\nEND\n'
    expect(start(name, script).rows()).toBe('1')
  })

  it('refuses savepoints', () => {
    const { script } = start(name)
    expect(script('begin; savepoint a;').stderr).toContain("doesn't simulate savepoint")
    expect(script('begin; rollback to a;').stderr).toContain("doesn't simulate ROLLBACK TO")
  })
})

describe('postgres', () => {
  it('ignores statements after an error, and answers COMMIT with ROLLBACK', () => {
    const db = start('postgres')
    const input = 'begin; delete from t; select * from no; select 1; commit; commit;'
    const { stdout, stderr } = db.c.run(['psql', '-U', 'postgres'], { input })
    expect(stdout).toBe('BEGIN\nDELETE 1\nROLLBACK\nCOMMIT\n')
    expect(stderr).toMatch(/transaction is aborted.*\nWARNING: {2}there is no transaction/)
    expect(db.rows()).toBe('1')
  })

  it('shows the state of its transaction in the prompt', () => {
    const options = {
      input: 'begin;\nnope;\nend;\n',
      terminal: { columns: 80, rows: 24, foreground: 0, isRaw: false },
    }
    const { stdout } = start('postgres').c.run(['psql', '-qU', 'postgres'], options)
    expect(stdout).toContain('postgres=# postgres=*# postgres=!# postgres=# ')
  })

  it('rolls back DDL, but not a sequence', () => {
    const { script } = start('postgres')
    script('create table s (id serial, n int);')
    script('begin; insert into s (n) values (1); drop table s; create table u (n int); rollback;')
    expect(script('insert into s (n) values (1) returning id;').stdout).toBe('2\n')
    expect(script('select * from u;').stderr).toContain('does not exist')
    expect(script('begin;\n\\d no\nselect 7;').stdout).toBe('7\n')
  })

  it('runs -c and -1 as one transaction, but not a file', () => {
    const db = start('postgres')
    const sql = 'insert into t values (2); select * from no; insert into t values (3);'
    db.files.write('/a.sql', sql)
    expect([db.script('', '-c', sql).code, db.rows()]).toEqual([1, '1'])
    expect([db.script('', '-1f', '/a.sql').code, db.rows()]).toEqual([0, '1'])
    expect([db.script('', '-f', '/a.sql').code, db.rows()]).toEqual([0, '1 2 3'])
    expect(db.script('', '-c', 'create database a; select 1').stderr).toBe(
      'ERROR:  CREATE DATABASE cannot run inside a transaction block\n',
    )
  })

  it.each(['cancel', 'crash'])('commits nothing of a sleeping -c after a %s', (fault) => {
    const db = start('postgres')
    const command = ['psql', '-U', 'postgres', '-c', 'delete from t; select pg_sleep(5)']
    const client = db.c.start(command)
    db.c.advance(seconds(1))
    if (fault === 'crash') db.crash()
    else db.c.computer.sleep(1).onDone(() => client.process?.signal('INT'))
    db.c.advance(seconds(10))
    expect(client.stderr.includes('canceling statement')).toBe(fault === 'cancel')
    expect(db.rows()).toBe('1')
  })
})

it.each([
  ['begin; insert into t values (2); create table u (n int); rollback;', '1 2'],
  ['begin; insert into t values (2); begin; insert into t values (3); rollback;', '1 2'],
  ['set autocommit=0; insert into t values (2); commit; insert into t values (3);', '1 2'],
  ['SET @@AUTOCOMMIT = OFF; insert into t values (2); set autocommit = 1; rollback;', '1 2'],
  ['begin; insert into t values (2); set autocommit = 1; rollback;', '1'],
])('mysql leaves, after %j, the rows %s', (sql, rows) => {
  const db = start('mysql')
  expect([db.script(sql).stderr, db.rows()]).toEqual(['', rows])
})
