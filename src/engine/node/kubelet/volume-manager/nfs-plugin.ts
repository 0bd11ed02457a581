// Mounts NFS exports from the node's own network: Kubernetes' `nfs` volume plugin. The node resolves
// the server's name, so a Service's name doesn't work, but its cluster IP does.
import type { ProcessEnv } from '../../../sim/process'
import { addMount, mountAt, mountFailure } from '../../../userland/files/mounter'
import type { SocketNetwork } from '../../../userland/net/network'
import { mountNfs } from '../../../userland/net/nfs'
import { unmountDirectory } from './node-plugins'
import { stepFailure, type VolumePlugin } from './volume-plugin'
import type { VolumeSpec } from './volume-spec'

const sourceOf = ({ persistentVolume, volume }: VolumeSpec) =>
  (persistentVolume?.spec ?? volume).nfs

export function nfsPlugin(env: ProcessEnv, machineNetwork: () => SocketNetwork): VolumePlugin {
  const { clock } = env
  return {
    name: 'kubernetes.io~nfs',
    canSupport: (spec) => sourceOf(spec) !== undefined,
    *setUp({ spec, directory, released }) {
      if (mountAt(env, directory)) return { ok: true, path: directory }
      const { server = '', path = '' } = sourceOf(spec) ?? {}
      const client = {
        network: machineNetwork(),
        now: () => clock.monotonic(),
        sleep: (delay: number) => released.sleep(delay),
        isCancelled: () => released.isCancelled,
      }
      const mount = yield* mountNfs(client, server, path)
      const options = [
        ...(spec.persistentVolume?.spec.mountOptions ?? []),
        ...(spec.readOnly ? ['ro'] : []),
      ]
      if (typeof mount === 'string') {
        const flags = options.length > 0 ? `-t nfs -o ${options.join()}` : '-t nfs'
        return stepFailure(
          'SetUp',
          spec,
          mountFailure(`${flags} ${server}:${path} ${directory}`, mount),
        )
      }
      addMount(env, { ...mount, at: directory, readOnly: mount.readOnly || options.includes('ro') })
      return { ok: true, path: directory }
    },
    tearDown: (directory) => unmountDirectory(env, directory),
  }
}
