// Bitnami's PostgreSQL image: `postgresql_initialize` in its `libpostgresql.sh`.

import { type Task, wait } from '../../../sim/task'
import { socketIn } from '../postgres/socket'
import { simulateWork } from '../servers/server'
import { lazyServer, serversModule } from '../servers-module'
import type { BitnamiApplication } from './application'
import type { BitnamiSetup } from './setup'

export function postgresql(version: string): BitnamiApplication {
  // Bitnami's tags add a third number to PostgreSQL's version.
  const [major = '', minor = '0'] = version.split('.')
  return {
    name: 'postgresql',
    title: 'PostgreSQL',
    prefixes: ['POSTGRESQL', 'POSTGRES'],
    ports: [5432],
    leavesRoot: true,
    programs: {
      postgres: lazyServer((servers) => servers.postgres),
      psql: lazyServer((servers) => servers.psql),
      pg_isready: lazyServer((servers) => servers.pgIsReady),
    },
    variables: { PG_VERSION: `${major}.${minor}`, PG_MAJOR: major },
    unreadDirectories: ['/bitnami', '/opt/bitnami'].flatMap((top) => [
      `${top}/postgresql/conf`,
      `${top}/postgresql/conf/conf.d`,
    ]),
    setUp,
  }
}

function* setUp(setup: BitnamiSetup): Task<readonly string[] | undefined> {
  const { files, variables } = setup.process
  const volume = setup.get('VOLUME_DIR') || '/bitnami/postgresql'
  const directory = setup.get('DATA_DIR') || variables.get('PGDATA') || `${volume}/data`
  variables.set('PGDATA', directory)
  const password = setup.get('PASSWORD')
  const user = setup.get('USERNAME', 'USER') || 'postgres'
  const database = setup.get('DATABASE', 'DB') || 'postgres'
  const passwords = new Map([
    ['postgres', setup.get('POSTGRES_PASSWORD')],
    [user, password],
  ])
  if (!(yield* setup.checkPassword('PASSWORD'))) return undefined
  if (!(yield* setup.ensureDirectory(directory))) return undefined
  // The kubelet adds group permissions for `fsGroup` at every mount, which the server refuses.
  files.changeMode(directory, 0o700)
  if (files.exists(`${directory}/PG_VERSION`)) {
    yield* setup.log('INFO', 'Deploying PostgreSQL with persisted data...')
  } else {
    yield* setup.log('INFO', 'Initializing PostgreSQL database...')
    yield* simulateWork(setup.process, 2_000)
    for (const name of ['base', 'global']) files.makeDirectory(`${directory}/${name}`, 0o700)
    const servers = yield* wait(setup.process.computer.load(serversModule))
    const data = servers.openPostgresData(setup.process)
    data.initialize(['postgres', 'template0', 'template1', database], passwords)
    servers.writeControlFile(setup.process, 'shut down')
    files.write(`${directory}/PG_VERSION`, `${variables.get('PG_MAJOR')}\n`, 0o600)
    const session = { data, user, database, port: 5432, socket: socketIn('/tmp', 5432) }
    if (!(yield* setup.runInitScripts(session))) return undefined
  }
  const method = password === '' ? 'trust' : 'md5'
  const rules = `host    all   all   0.0.0.0/0   ${method}\nlocal   all   all               ${method}\n`
  files.write(`${directory}/pg_hba.conf`, rules, 0o600)
  const limit = `max_connections = ${setup.get('MAX_CONNECTIONS') || 100}\n`
  files.write(`${directory}/postgresql.conf`, limit, 0o600)
  files.write('/opt/bitnami/postgresql/tmp/.initialized', '')
  return ['postgres', '-p', setup.get('PORT_NUMBER') || '5432']
}
