import { type BitnamiApplication, bitnamiContents } from '../bitnami/application'
import { mongodb } from '../bitnami/mongodb'
import { mysql } from '../bitnami/mysql'
import { nginx } from '../bitnami/nginx'
import { postgresql } from '../bitnami/postgresql'
import { redis } from '../bitnami/redis'
import { type CatalogueEntry, images } from '../define'
import { etcdctl, etcdutl } from '../programs/etcd'
import { memcached } from '../programs/memcached'
import { healthOnlyServer } from '../stand-ins/health-only'

/** Defines an image in the `bitnami` and `bitnamilegacy` organizations. */
function bitnami(
  megabytes: number,
  version: string,
  applicationOf: (version: string) => BitnamiApplication,
): CatalogueEntry[] {
  const { name } = applicationOf(version)
  const names = `bitnami/${name} bitnamilegacy/${name}`
  return images(names, megabytes, (tag) => bitnamiContents(applicationOf(tag.version)), { version })
}

export const bitnamiImages = [
  ...bitnami(70, '1.29.4', nginx),
  ...bitnami(60, '8.4.0', redis),
  ...bitnami(110, '17.6', postgresql),
  ...bitnami(150, '9.4.0', (version) => mysql('MySQL', version)),
  ...bitnami(120, '12.0.2', (version) => mysql('MariaDB', version)),
  ...bitnami(190, '8.0.15', () => mongodb),
  ...bitnami(30, '1.6.39', () => withoutSetup('memcached', 11_211, { memcached })),
  ...bitnami(330, '4.0.0', () => healthOnly('kafka', 9092, 350)),
  ...bitnami(200, '3.9.3', () => healthOnly('zookeeper', 2181, 90)),
  ...bitnami(130, '4.1.3', () => healthOnly('rabbitmq', 5672, 110)),
  ...bitnami(220, '6.8.2', () => healthOnly('wordpress', 8080, 80)),
  ...bitnami(110, '2.4.65', () => healthOnly('apache', 8080, 20)),
  ...bitnami(80, '2025.7.23', () => healthOnly('minio', 9000, 90)),
  // Backup jobs use this image for its shell and its tools.
  ...bitnami(60, '3.6.4', () => {
    const server = healthOnly('etcd', 2379, 30)
    return { ...server, programs: { ...server.programs, etcdctl, etcdutl } }
  }),
]

function withoutSetup(
  name: string,
  port: number,
  programs: BitnamiApplication['programs'],
): BitnamiApplication {
  return { name, title: name, prefixes: [], ports: [port], programs }
}

function healthOnly(name: string, port: number, memoryMiB: number): BitnamiApplication {
  const omits = 'store or serve data'
  const server = healthOnlyServer({ name, ports: [port], omits, memoryMiB, startMillis: 1_500 })
  return withoutSetup(name, port, { [name]: server })
}
