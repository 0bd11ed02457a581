// Bitnami's MySQL and MariaDB images: `mysql_initialize` in `libmysql.sh` and `libmariadb.sh`.

import { type Task, wait } from '../../../sim/task'
import { newLink } from '../../files/node'
import { clientSocketOf } from '../mysql/option-files'
import type { MysqlProduct } from '../mysql/server'
import { simulateWork } from '../servers/server'
import { lazyServer, serversModule } from '../servers-module'
import type { BitnamiApplication } from './application'
import type { BitnamiSetup } from './setup'

export function mysql(title: MysqlProduct['name'], version: string): BitnamiApplication {
  const name = title.toLowerCase()
  const daemon = title === 'MySQL' ? 'mysqld' : 'mariadbd'
  const product = { name: title, version, daemon, datadir: `/bitnami/${name}/data` }
  return {
    name,
    title,
    prefixes: [name.toUpperCase()],
    ports: [3306],
    leavesRoot: true,
    programs: {
      [daemon]: lazyServer((servers) => servers.mysqlServer(product)),
      mysql: lazyServer((servers) => servers.mysqlClient),
      mysqladmin: lazyServer((servers) => servers.mysqlAdmin),
      ...(title === 'MariaDB' && {
        mariadb: lazyServer((servers) => servers.mysqlClient),
        'mariadb-admin': lazyServer((servers) => servers.mysqlAdmin),
      }),
    },
    files: { [`opt/bitnami/${name}/logs/mysqld.log`]: newLink('/dev/stdout') },
    setUp: (setup) => setUp(setup, product),
  }
}

function* setUp(
  setup: BitnamiSetup,
  product: Required<MysqlProduct>,
): Task<readonly string[] | undefined> {
  const { process } = setup
  const { datadir, daemon } = product
  const [user, database] = [setup.get('USER'), setup.get('DATABASE')]
  // A secondary has only the primary's password. It runs as a separate server, without replication.
  const rootVariable = setup.get('MASTER_ROOT_PASSWORD') ? 'MASTER_ROOT_PASSWORD' : 'ROOT_PASSWORD'
  const passwords = new Map([
    [user, setup.get('PASSWORD')],
    [setup.get('ROOT_USER') || 'root', setup.get(rootVariable)],
  ])
  passwords.delete('')
  if (!(yield* setup.checkPassword(rootVariable))) return undefined
  if (user && !(yield* setup.checkPassword('PASSWORD'))) return undefined
  if (!(yield* setup.ensureDirectory(datadir))) return undefined
  if (process.files.exists(`${datadir}/mysql`)) yield* setup.log('INFO', 'Using persisted data')
  else {
    yield* setup.log('INFO', 'Installing database')
    yield* simulateWork(process, 6_000)
    const { openMysqlData, systemDatabases } = yield* wait(process.computer.load(serversModule))
    const data = openMysqlData(process, product)
    data.initialize([...systemDatabases, database].filter(Boolean), passwords)
    process.files.makeDirectory(`${datadir}/mysql`, 0o750)
    const session = { data, user: 'root', database, port: 3306, socket: clientSocketOf(process) }
    if (!(yield* setup.runInitScripts(session))) return undefined
  }
  return [daemon, `--port=${setup.get('PORT_NUMBER') || 3306}`]
}
