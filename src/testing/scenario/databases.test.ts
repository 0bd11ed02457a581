// What database clients print at a server's limit on connections, and when the server dies. The
// values are those of Debian 12's PostgreSQL 15.18, MariaDB 10.11.19 and Redis 7.0.15, on loopback.
import { beforeAll, describe, expect, it } from 'vitest'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 2 })
const user = workstationAt(c)

function run(line: string): string {
  const { stdout, stderr } = user.type(line)
  return `${stdout}${stderr}`
}

/** Runs a script in the pod `client`, and returns its output in the order in which it was written. */
const script = (text: string) => run(`kubectl exec client -- sh -c 'exec 2>&1; ${text}'`)
/** Runs a command two seconds into a script, and waits for the pods afterwards. */
const during = (text: string, command: string) =>
  run(
    `kubectl exec client -- sh -c 'exec 2>&1; ${text}' & sleep 2; ${command} >/dev/null; wait; sleep 60`,
  )

beforeAll(() => {
  c.boot()
  const containers = [{ name: 'redis', volumeMounts: [{ name: 'data', mountPath: '/data' }] }]
  const spec = { containers, volumes: [{ name: 'data', emptyDir: {} }] }
  run(`kubectl run client --image=alpine --env=PGHOST=pg --env=PGUSER=postgres --env=PGDATABASE=postgres --env=PGPASSWORD=x --env=MYSQL_HOST=my --env=MYSQL_PWD=x -- sleep 1d
kubectl run pg --image=postgres:15 --env=POSTGRES_PASSWORD=x --port=5432 --expose -- --max-connections=5
kubectl run my --image=mariadb:10.11 --env=MYSQL_ROOT_PASSWORD=x --env=MYSQL_USER=app --env=MYSQL_PASSWORD=x --port=3306 --expose -- --max_connections=3
kubectl run redis --image=redis:7 --port=6379 --expose --override-type=strategic --overrides='${JSON.stringify({ spec })}' -- --maxclients 1
sleep 60; kubectl exec client -- apk add postgresql-client mysql-client redis`)
})

describe('PostgreSQL', () => {
  const hold = (login: string, count: number) =>
    `for i in $(seq ${count}); do psql -U ${login} -c "select pg_sleep(9)" >/dev/null & P="$P $!"; done; sleep 1;`
  const lost = `server closed the connection unexpectedly
\tThis probably means the server terminated abnormally
\tbefore or while processing the request.
connection to server was lost
2
`

  it('keeps the last slots for the superuser, and then refuses everyone', () => {
    run(`kubectl exec client -- psql -c "create user app password 'x'"`)
    const activity = 'select usename, state, count(*) from pg_stat_activity group by 1, 2'
    const output = script(`${hold('app', 2)} psql -U app -c ""; echo $?
      sleep 3 | psql & sleep 1; psql -At -c "show max_connections" -c "${activity}"
      ${hold('postgres', 2)} psql -U nobody -c ""; echo $?; pg_isready; wait`)
    expect(output.replace(/psql: error: connection to server at "pg" .* failed: /g, '')).toBe(`\
FATAL:  remaining connection slots are reserved for non-replication superuser connections
2
5
app|active|2
postgres|idle|1
postgres|active|1
||5
FATAL:  sorry, too many clients already
2
pg:5432 - accepting connections
`)
    expect(run('kubectl logs pg --tail=1')).toMatch(/\] FATAL: {2}sorry, too many clients already/)
  })

  it("frees a killed client's slot only when its sleep ends, and a canceled one's at once", () => {
    const count = 'psql -Atc "select count(*) from pg_stat_activity"'
    expect(script(`${hold('app', 2)} kill -9 $P; sleep 1; ${count}; sleep 8; ${count}`)).toBe(
      '8\n6\n',
    )
    expect(script(`timeout -s INT 1 psql -c "select pg_sleep(99)"; ${count}`)).toBe(
      'Cancel request sent\nERROR:  canceling statement due to user request\n6\n',
    )
  })

  it.each([
    ['lab crashContainer --pod pg', ''],
    [
      'kubectl exec pg -- sh -c "kill -INT 1"',
      'FATAL:  terminating connection due to administrator command\n',
    ],
  ])('loses its sessions to %s', (command, farewell) => {
    expect(during('psql -c "select pg_sleep(20)"; echo $?', command)).toBe(farewell + lost)
    const twoQueries = '(echo "select 1;"; sleep 5; echo "select 2;") | psql -At; echo $?'
    expect(during(twoQueries, command)).toBe(`1\n${farewell}${lost}`)
  })

  it('shows an open transaction, and drops it if its client dies before COMMIT', () => {
    const insert = (n: number) =>
      `echo "begin; insert into orders values (${n}); select pg_sleep(5); commit;" | psql -q >/dev/null`
    const states = 'psql -Atc "select state from pg_stat_activity"'
    const output = script(`psql -qc "create table orders (n int)"; ${insert(1)}
      ${insert(2)} & sleep 1; kill -9 $!; sleep 9; psql -Atc "select n from orders"
      (echo "begin;"; sleep 2) | psql -q & sleep 1; ${states} | grep idle; wait`)
    expect(output).toBe('1\nidle in transaction\n')
  })
})

describe('MariaDB', () => {
  it('allows at least ten sessions, and one more for root', () => {
    const status = 'mysql -Ne "select @@max_connections; show status like \\"Threads_connected\\""'
    const output =
      script(`for i in $(seq 10); do mysql -uapp -e "select sleep(99)" & P="$P $!"; done
      sleep 1; mysql -uapp -e "select 1"; echo $?; ${status}; kill -9 $P; sleep 5; ${status}`)
    expect(output).toBe(
      'ERROR 1040 (08004): Too many connections\n1\n10\nThreads_connected\t11\n10\nThreads_connected\t1\n',
    )
  })

  it('loses a query with its server', () => {
    expect(during('mysql -e "select sleep(20)"; echo $?', 'lab crashContainer --pod my')).toMatch(
      /^ERROR 2013 \(HY000\) at line 1: Lost connection to (MySQL )?server during query\n1\n$/,
    )
  })
})

describe('Redis', () => {
  const cli = 'redis-cli -h redis'
  const topMiB = () =>
    Number.parseInt(run('sleep 60; kubectl top pod redis --no-headers').split(/ +/)[2]!, 10)

  it('refuses a client above maxclients', () => {
    expect(script(`sleep 2 | ${cli} & sleep 1; ${cli} ping; wait; ${cli} ping`)).toBe(
      'ERR max number of clients reached\n\nPONG\n',
    )
  })

  it('reconnects after its server has died', () => {
    const pings = `(echo ping; sleep 30; echo ping; echo ping) | ${cli}`
    expect(during(pings, 'lab crashContainer --pod redis')).toBe(
      'PONG\nError: Server closed the connection\nPONG\n',
    )
  })

  it("charges its data to the container, until it expires or is deleted, and after it's loaded", () => {
    const empty = topMiB()
    script(
      `for key in a b c; do head -c 1048576 /dev/zero | ${cli} -x set $key; done; ${cli} expire a 200`,
    )
    expect(topMiB()).toBe(empty + 3)
    expect(run('kubectl exec redis -- redis-cli shutdown; sleep 60; kubectl logs redis')).toContain(
      'DB loaded',
    )
    expect(topMiB()).toBe(empty + 3)
    expect(topMiB()).toBe(empty + 2)
    script(`${cli} flushall`)
    expect(topMiB()).toBe(empty)
  })
})

describe('a Unix socket', () => {
  beforeAll(() => {
    const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD', 'MYSQL_PWD'].map((name) => ({
      name,
      value: 'x',
    }))
    const volumeMounts = ['postgresql', 'mysqld', 'redis'].map((name) => ({
      name: 'run',
      mountPath: `/var/run/${name}`,
    }))
    const args = ['sh', '-c', 'apk add postgresql-client mysql-client redis; sleep 1d']
    const containers = [
      { name: 'pg', image: 'postgres:15', env, volumeMounts },
      { name: 'my', image: 'mysql:8.0', env, volumeMounts },
      { name: 'redis', image: 'redis:7', args: ['--unixsocket', '/run/redis/s'], volumeMounts },
      { name: 'with', image: 'alpine', args, env, volumeMounts },
      { name: 'without', image: 'alpine', args, env },
    ]
    const spec = { containers, volumes: [{ name: 'run', emptyDir: {} }] }
    run(`kubectl run all --image=alpine --overrides='${JSON.stringify({ spec })}'; sleep 60`)
  })

  it.each([
    ['psql -U postgres -c ""', '-h localhost', '.s.PGSQL.5432" failed: No such file or directory'],
    ['pg_isready', '-h localhost', '/var/run/postgresql:5432 - no response'],
    ['mysql -h localhost -e ""', '--protocol=tcp', "mysqld.sock' (2)"],
    ['mysqladmin ping', '-h 127.0.0.1', "mysqld.sock' (2)"],
    ['redis-cli -s /run/redis/s ping', '', 'Redis at /run/redis/s: No such file or directory'],
  ])('needs a shared volume for %s', (command, tcpFlags, error) => {
    const exec = (name: string) => `kubectl exec all -c ${name} -- ${command}`
    expect(run(`${exec('with')} >/dev/null`)).toBe('')
    expect(run(exec('without'))).toContain(error)
    if (tcpFlags) expect(run(`${exec('without')} ${tcpFlags} >/dev/null`)).toBe('')
  })
})

it("Redis keeps a dead machine's client for ten minutes", () => {
  const node = run('kubectl get pod redis -o jsonpath={.spec.nodeName}')
  const nodeName = node === 'worker-1' ? 'worker-2' : 'worker-1'
  run(
    `kubectl run doomed --image=redis:7 --overrides='${JSON.stringify({ spec: { nodeName } })}' -- sh -c 'sleep 1d | redis-cli -h redis'; sleep 60; lab powerOff ${nodeName}`,
  )
  const ping = 'kubectl exec redis -- redis-cli ping'
  expect(run(`sleep 590; ${ping}`)).toContain('max number of clients reached')
  expect(run(`sleep 20; ${ping}`)).toBe('PONG\n')
})
