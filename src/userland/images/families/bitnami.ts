import type { FileList } from '../../files/build'
import { newDirectory, newProgram } from '../../files/node'
import { programsIn } from '../bases/base'
import { debian } from '../bases/debian'
import type { Contents, Tag } from '../define'
import { images } from '../define'
import { nginxEntrypoint } from '../nginx/entrypoint'
import { nginxFiles } from '../nginx/files'
import { nginxOf } from '../nginx/nginx'
import { redisCli } from '../redis/cli'
import { redisServer } from '../redis/server'
import { entrypointOf } from '../servers/entrypoint'
import { plainServer } from '../servers/plain'

/**
 * Defines a Bitnami image. Such images run as UID 1001, keep their files under `/opt/bitnami` and
 * `/bitnami`, and listen on unprivileged ports.
 */
function bitnami(name: string, program: string, more: Partial<Contents>): Contents {
  const bin = `opt/bitnami/${name}/bin`
  const files: FileList = {
    bitnami: newDirectory({ mode: 0o1777 }),
    [`opt/bitnami/scripts/${name}/entrypoint.sh`]: newProgram('entrypoint'),
    [`opt/bitnami/scripts/${name}/run.sh`]: newProgram(program),
    ...programsIn(bin, [program, ...Object.keys(more.programs ?? {})].join(' ')),
  }
  return {
    on: debian('bookworm'),
    entrypoint: [`/opt/bitnami/scripts/${name}/entrypoint.sh`],
    cmd: [`/opt/bitnami/scripts/${name}/run.sh`],
    user: '1001',
    ...more,
    variables: {
      PATH: `/${bin}:/opt/bitnami/common/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`,
      BITNAMI_APP_NAME: name,
    },
    files: { ...files, ...more.files },
    programs: { entrypoint: entrypointOf(program), ...more.programs },
  }
}

const plain = (
  name: string,
  port: number,
  memoryMiB: number,
  wants: readonly (readonly [string, string])[] = [],
) =>
  bitnami(name, name, {
    ports: [port],
    programs: {
      [name]: plainServer({
        name,
        ports: [port],
        memoryMiB,
        startMillis: 1_500,
        wants,
        started: `${name} started\n`,
      }),
    },
  })

/** Returns an image's names in the `bitnami` and `bitnamilegacy` organizations. */
const both = (name: string) => `bitnami/${name} bitnamilegacy/${name}`

function nginx(tag: Tag): Contents {
  return bitnami('nginx', 'nginx', {
    files: { ...nginxFiles(8080), 'run/nginx.pid': '1\n', tmp: newDirectory({ mode: 0o1777 }) },
    ports: [8080],
    programs: {
      'nginx-entrypoint': nginxEntrypoint,
      nginx: nginxOf({
        version: tag.version,
        temporary: '/tmp',
        pid: '/tmp/nginx.pid',
        isForeground: true,
      }),
    },
  })
}

const empty = (name: string, variable: string) =>
  [
    [
      variable,
      `${name} 00:00:00.00 ERROR ==> The ${variable} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.\n`,
    ],
  ] as const

export const bitnamiImages = [
  ...images(both('nginx'), 70, nginx, { version: '1.29.4' }),
  ...images(
    both('redis'),
    60,
    ({ version }) =>
      bitnami('redis', 'redis-server', {
        ports: [6379],
        programs: { 'redis-server': redisServer(version), 'redis-cli': redisCli },
      }),
    { version: '8.4.0' },
  ),
  ...images(
    both('postgresql'),
    110,
    plain('postgresql', 5432, 50, empty('postgresql', 'POSTGRESQL_PASSWORD')),
  ),
  ...images(both('mysql'), 150, plain('mysql', 3306, 200, empty('mysql', 'MYSQL_ROOT_PASSWORD'))),
  ...images(
    both('mariadb'),
    120,
    plain('mariadb', 3306, 120, empty('mariadb', 'MARIADB_ROOT_PASSWORD')),
  ),
  ...images(both('mongodb'), 190, plain('mongodb', 27_017, 90)),
  ...images(both('kafka'), 330, plain('kafka', 9092, 350)),
  ...images(both('zookeeper'), 200, plain('zookeeper', 2181, 90)),
  ...images(both('rabbitmq'), 130, plain('rabbitmq', 5672, 110)),
  ...images(both('wordpress'), 220, plain('wordpress', 8080, 80)),
  ...images(both('apache'), 110, plain('apache', 8080, 20)),
  ...images(both('memcached'), 30, plain('memcached', 11_211, 8)),
  ...images(both('etcd'), 60, plain('etcd', 2379, 30)),
  ...images(both('minio'), 80, plain('minio', 9000, 90)),
]
