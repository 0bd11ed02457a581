import type { FileList } from '../../files/build'
import { newDirectory, newLink, newProgram } from '../../files/node'
import { defaultPath } from '../../shell/execute'
import { programsIn } from '../bases/base'
import { debian } from '../bases/debian'
import { baseOf, derivedFrom, type ImageContents, type ImageTag, image, images } from '../define'
import type { MysqlProduct } from '../mysql/server'
import { gosu } from '../programs/gosu'
import { lazyServer } from '../servers-module'

const startupFiles = {
  'usr/local/bin/docker-entrypoint.sh': newProgram('entrypoint'),
  'usr/local/bin/gosu': newProgram('gosu'),
}
const unsimulatedPostgresTools =
  'createuser dropdb dropuser initdb pg_basebackup pg_ctl pg_dump pg_dumpall pg_restore pgbench'
const databaseOwner = { uid: 999, gid: 999 }

function postgresContents(tag: ImageTag): ImageContents {
  // An extension's image has its own version first, as in `2.14.2-pg16`.
  const version = /\bpg(\d+)/.exec(tag.text)?.[1] ?? tag.version
  const major = version.split('.')[0] as string
  // A digest names no version, so its data is kept by a volume at the old path or at the new one.
  const isVersioned = Number(major) >= 18 && tag.text !== ''
  const dataDirectory = isVersioned
    ? `/var/lib/postgresql/${major}/docker`
    : '/var/lib/postgresql/data'
  const bin = tag.has('alpine') ? 'usr/local/bin' : `usr/lib/postgresql/${major}/bin`
  const id = tag.has('alpine') ? 70 : 999
  const owner = { uid: id, gid: id }
  return {
    on: baseOf(tag),
    files: {
      ...startupFiles,
      ...programsIn(bin, 'postgres psql pg_isready createdb'),
      ...programsIn(bin, unsimulatedPostgresTools),
      'docker-entrypoint-initdb.d': newDirectory(),
      ...(tag.has('alpine')
        ? { ...programsIn('bin', 'bash', 'gnu/'), 'usr/local/bin/su-exec': newLink('gosu') }
        : programsIn('usr/bin', 'psql pg_isready pg_dump pg_dumpall pg_restore openssl xz')),
      'var/lib/postgresql': newDirectory({ ...owner, mode: 0o1777 }),
      ...(Number(major) < 18 && {
        'var/lib/postgresql/data': newDirectory({ ...owner, mode: 0o1777 }),
      }),
      'run/postgresql': newDirectory({ ...owner, mode: 0o3777 }),
    },
    users: [`postgres:x:${id}:${id}::/var/lib/postgresql:/bin/bash`],
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['postgres'],
    ports: [5432],
    volumes: [Number(major) >= 18 ? '/var/lib/postgresql' : '/var/lib/postgresql/data'],
    stopSignal: 'SIGINT',
    isComplete: true,
    variables: {
      PATH: `${defaultPath}${tag.has('alpine') ? '' : `:/${bin}`}`,
      LANG: 'en_US.utf8',
      PG_MAJOR: major,
      PG_VERSION: `${version}-1.pgdg13+1`,
      PGDATA: dataDirectory,
    },
    programs: {
      entrypoint: lazyServer((servers) => servers.postgresEntrypoint),
      gosu,
      postgres: lazyServer((servers) => servers.postgres),
      psql: lazyServer((servers) => servers.psql),
      createdb: lazyServer((servers) => servers.createdb),
      pg_isready: lazyServer((servers) => servers.pgIsReady),
    },
  }
}

export function redisContents(tag: ImageTag): ImageContents {
  return {
    on: baseOf(tag),
    files: {
      ...startupFiles,
      ...programsIn('usr/local/bin', 'redis-server redis-cli'),
      ...programsIn(
        'usr/local/bin',
        'redis-benchmark redis-check-aof redis-check-rdb redis-sentinel',
      ),
      data: newDirectory(databaseOwner),
    },
    users: ['redis:x:999:999::/home/redis:/bin/sh'],
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['redis-server'],
    ports: [6379],
    volumes: ['/data'],
    workingDir: '/data',
    isComplete: true,
    variables: { REDIS_VERSION: tag.version },
    programs: {
      entrypoint: lazyServer((servers) => servers.redisEntrypoint),
      gosu,
      'redis-server': lazyServer((servers) => servers.redisServer(tag.version)),
      'redis-sentinel': lazyServer((servers) => servers.redisServer(tag.version)),
      'redis-cli': lazyServer((servers) => servers.redisCli),
    },
  }
}

const mysqlFiles: FileList = {
  ...startupFiles,
  'docker-entrypoint-initdb.d': newDirectory(),
  'etc/mysql/my.cnf': '[mysqld]\nskip-name-resolve\ndatadir=/var/lib/mysql\n',
  'run/mysqld': newDirectory({ ...databaseOwner, mode: 0o1777 }),
  'var/lib/mysql': newDirectory({ ...databaseOwner, mode: 0o1777 }),
}

function mysqlContents(name: MysqlProduct['name'], tag: ImageTag): ImageContents {
  const isMysql = name === 'MySQL'
  const product = { name, version: tag.version, daemon: isMysql ? 'mysqld' : 'mariadbd' }
  // MariaDB's image dropped the programs' MySQL names in version 11.
  const hasMysqlNames = isMysql || Number.parseInt(tag.version, 10) < 11
  return {
    on: debian(isMysql ? 'bookworm' : 'trixie'),
    files: {
      ...mysqlFiles,
      ...(hasMysqlNames && {
        ...programsIn('usr/bin', 'mysql mysqladmin mysqldump'),
        'usr/sbin/mysqld': newProgram(product.daemon),
      }),
      ...(isMysql
        ? programsIn('usr/bin', 'curl mysqlsh openssl', 'gnu/')
        : programsIn('usr/bin', 'mariadb mariadb-admin mariadb-backup mariadb-dump openssl')),
      ...(isMysql ? {} : programsIn('usr/local/bin', 'healthcheck.sh')),
      [`usr/sbin/${product.daemon}`]: newProgram(product.daemon),
    },
    users: ['mysql:x:999:999::/var/lib/mysql:/bin/false'],
    entrypoint: ['docker-entrypoint.sh'],
    cmd: [product.daemon],
    ports: [3306],
    volumes: ['/var/lib/mysql'],
    isComplete: true,
    variables: isMysql
      ? { MYSQL_VERSION: `${tag.version}-1.el9`, MYSQL_MAJOR: tag.version.replace(/\.\d+$/, '') }
      : { MARIADB_VERSION: `1:${tag.version}+maria~ubu2404` },
    programs: {
      entrypoint: lazyServer((servers) => servers.mysqlEntrypoint(product)),
      gosu,
      [product.daemon]: lazyServer((servers) => servers.mysqlServer(product)),

      mysql: lazyServer((servers) => servers.mysqlClient),
      mariadb: lazyServer((servers) => servers.mysqlClient),
      mysqladmin: lazyServer((servers) => servers.mysqlAdmin),
      'mariadb-admin': lazyServer((servers) => servers.mysqlAdmin),
      'healthcheck.sh': lazyServer((servers) => servers.healthcheck),
    },
  }
}

/** Images of PostgreSQL, Redis, MySQL and MariaDB, each with its command-line client. */
export const databaseImages = [
  image('postgres', 155, postgresContents),
  ...images(
    'postgis/postgis timescale/timescaledb pgvector/pgvector supabase/postgres public.ecr.aws/docker/library/postgres',
    190,
    derivedFrom(postgresContents),
    { version: '17.6' },
  ),
  image('redis', 52.8, redisContents),
  image('valkey/valkey', 47, derivedFrom(redisContents), { version: '8.1.4' }),
  ...images(
    'redis/redis-stack-server redis/redis-stack public.ecr.aws/docker/library/redis registry.k8s.io/e2e-test-images/redis registry.k8s.io/redis k8s.gcr.io/redis gcr.io/google_containers/redis',
    120,
    derivedFrom(redisContents),
    { version: '7.4.0' },
  ),
  image('mysql', 237, (tag) => mysqlContents('MySQL', tag)),
  image(
    'mysql/mysql-server',
    150,
    derivedFrom((tag) => mysqlContents('MySQL', tag)),
    { version: '8.0.32' },
  ),
  image('mariadb', 118, (tag) => mysqlContents('MariaDB', tag)),
]
