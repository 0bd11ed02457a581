// Bitnami's Redis image: `redis_initialize` in its `libredis.sh`.

import type { Task } from '../../../sim/task'
import { lazyServer } from '../servers-module'
import { type BitnamiApplication, groupDirectory } from './application'
import type { BitnamiSetup } from './setup'

const dataDirectory = '/bitnami/redis/data'

export function redis(version: string): BitnamiApplication {
  return {
    name: 'redis',
    title: 'Redis',
    prefixes: ['REDIS'],
    ports: [6379],
    programs: {
      'redis-server': lazyServer((servers) => servers.redisServer(version)),
      'redis-cli': lazyServer((servers) => servers.redisCli),
    },
    files: { 'opt/bitnami/redis/etc': groupDirectory(), [dataDirectory]: groupDirectory() },
    setUp,
  }
}

function* setUp(setup: BitnamiSetup): Task<readonly string[] | undefined> {
  if (!(yield* setup.checkPassword('PASSWORD'))) return undefined
  if (!(yield* setup.ensureDirectory(dataDirectory))) return undefined
  const isReplica = /^(slave|replica)$/.test(setup.get('REPLICATION_MODE'))
  const primary = `${setup.get('MASTER_HOST')} ${setup.get('MASTER_PORT_NUMBER') || 6379}`
  const settings = {
    port: setup.get('PORT_NUMBER') || '6379',
    dir: dataDirectory,
    appendonly: setup.get('AOF_ENABLED') || 'yes',
    requirepass: setup.get('PASSWORD'),
    replicaof: isReplica ? primary : '',
    masterauth: setup.get('MASTER_PASSWORD'),
  }
  const flags = Object.entries(settings).filter(([, value]) => value !== '')
  return ['redis-server', '--save', '', ...flags.flatMap(([name, value]) => [`--${name}`, value])]
}
