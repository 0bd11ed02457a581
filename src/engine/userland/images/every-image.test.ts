import { describe, expect, it } from 'vitest'
import { ImageComputer } from '../../../testing/fixtures/image-computer'
import { suggestedTags } from '../../api/images/image-tags'
import { lazyModules } from '../../sim/lazy-module'
import { seconds } from '../../sim/time'
import { networkPrograms } from '../shell/programs/network'
import { shellPrograms } from '../shell/programs/shell'
import { systemPrograms } from '../shell/programs/system'
import { textPrograms } from '../shell/programs/text'
import { findImage, repositories } from './catalogue'

for (const module of lazyModules) if (!module.exports) await module.import()

/**
 * Matches the images of cluster components, whose programs run as simulation processes and not
 * inside the container.
 */
const componentImage =
  /^registry\.k8s\.io\/(kube-[a-z-]+|etcd|cloud-.+|autoscaling\/.+|ingress-nginx\/.+|metrics-server\/.+)$|\/coredns$|\/flannel$|\/(storage|local-path)-provisioner$|\/metallb\/|^(docker\.io\/kubarium|kubarium\.local)\//
/** Matches the images of kubectl, which only a machine of a cluster provides. */
const kubectlImage = /kubectl$|\/alpine\/k8s$/

const programs = { ...networkPrograms, ...shellPrograms, ...systemPrograms, ...textPrograms }

/** The environment variables that some images need in order to start. */
const variables = {
  ALLOW_EMPTY_PASSWORD: 'yes',
  COUCHDB_USER: 'a',
  MYSQL_ROOT_PASSWORD: 'p',
  MARIADB_ROOT_PASSWORD: 'p',
  POSTGRES_PASSWORD: 'p',
  POSTGRESQL_PASSWORD: 'p',
}

it('the catalogue has more than 250 repositories', () => {
  expect(repositories().length).toBeGreaterThan(250)
})

describe('every image in the catalogue', () => {
  const runnableRepositories = repositories().filter(
    (item) => !componentImage.test(item) && !kubectlImage.test(item),
  )
  it.each(runnableRepositories.map((repository) => repository.replace('*', '')))(
    '%s starts, and then serves, keeps running or exits with the expected code',
    (repository) => {
      const name = repository.replace('docker.io/library/', '')
      const tag = ['latest', '1.0', ...suggestedTags(name)].find(
        (candidate) => findImage(repository, candidate).ok,
      )
      const found = findImage(repository, tag ?? '')
      if (!found.ok) throw new Error(`no tag of ${repository}`)
      const { image } = found
      expect(image.guess).toBeUndefined()
      // A base image or an image for a volume has no command.
      if (image.entrypoint.length + image.cmd.length === 0) return
      const c = new ImageComputer(image, programs)
      const user = /memcached$/.test(repository) ? { user: { uid: 1001, gid: 0 } } : {}
      const started = c.boot(undefined, { variables, timeout: seconds(40), ...user })
      const output = started.stdout + started.stderr
      // haproxy fails without a configuration file, mongo-express and hello-frontend without their
      // backends, an NFS server without privileges, and Calico without the node's directories.
      if (/haproxy|mongo-express|hello-frontend|volume.nfs|nfs-server|calico\/cni/.test(repository))
        expect(started.code).toBe(1)
      else if (/throw-dice/.test(repository)) expect(started.code === 0).toBe(output === '6\n')
      else if (/hey$|jordi/.test(repository)) expect(output).toContain('Usage: ')
      else if (/curl$/.test(repository)) expect(started.code).toBe(2)
      else expect([started.code ?? 0, started.code ? output : '']).toEqual([0, ''])
      if ((image.ports ?? []).length === 0 || started.code === 1) return
      const openPorts = c.computer.network.sockets.map(({ port }) => port)
      expect(openPorts).toEqual(expect.arrayContaining([image.ports?.[0]]))
    },
  )
})
