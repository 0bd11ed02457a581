import { keyOf } from '../../api/object'
import { wait } from '../../sim/task'
import { errorText } from '../../userland/files/errno'
import type { UserFiles } from '../../userland/files/file-system'
import { makePath } from '../../userland/files/make-path'
import type { LocalProvisioner, ProvisionerPod } from './controller'

/**
 * minikube's `hostPathProvisioner`. It creates directories on its own node, and its volumes have no
 * node affinity, so a pod on another node finds an empty directory.
 */
export function hostPathProvisioner({ env, context, log }: ProvisionerPod): LocalProvisioner {
  const { files, pod } = context
  return {
    name: 'k8s.io/minikube-hostpath',
    *provision({ name, claim }) {
      const path = `/tmp/hostpath-provisioner/${keyOf(claim)}`
      log.infoLine(`Provisioning volume ${name} to ${path}`)
      const changed = files.changeMode(makePath(files, path), 0o777)
      if (!changed.ok) return `mkdir ${path}: ${errorText(changed.error).toLowerCase()}`
      yield* wait(env.disk.sync())
      return { annotations: { hostPathProvisionerIdentity: pod.uid }, spec: { hostPath: { path } } }
    },
    *delete({ metadata, spec }) {
      if (!metadata.annotations?.hostPathProvisionerIdentity)
        return 'identity annotation not found on PV'
      log.infoLine(`Deleting volume ${metadata.name}`)
      if (spec.hostPath) removeTree(files, spec.hostPath.path)
      yield* wait(env.disk.sync())
      return undefined
    },
  }
}

function removeTree(files: UserFiles, path: string): void {
  const removed = files.remove(path)
  if (removed.ok || removed.error !== 'ENOTEMPTY') return
  const names = files.list(path)
  for (const name of names.ok ? names.value : []) removeTree(files, `${path}/${name}`)
  files.remove(path)
}
