// The NFS servers that tutorials run in a pod. They use the node's nfsd, so they must be privileged.
import type { Task } from '../../../sim/task'
import { newDirectory, newProgram } from '../../files/node'
import { nfsPort, nfsService } from '../../net/nfs'
import type { Process } from '../../shell/process'
import { canMount } from '../../shell/programs/files/mount'
import { alpine } from '../bases/alpine'
import { debian } from '../bases/debian'
import { image, images } from '../define'
import { livenessOf } from '../servers/data-files'
import { Server, simulateStartup, simulateWork } from '../servers/server'

interface ServeOptions {
  readonly directory: string
  /** The paths under which clients can mount the directory. */
  readonly paths: readonly string[]
  readonly readOnly?: boolean
  /** The log line of a server that is up. */
  readonly started: string
}

function* serve(process: Process, { directory, started, ...options }: ServeOptions): Task<number> {
  yield* simulateStartup(process, 10, 0)
  yield* simulateWork(process, 1_000, 0)
  const found = process.files.find(directory)
  if (!found.ok || found.value.node?.type !== 'folder') {
    yield* process.errors.write(
      `exportfs: Failed to stat ${directory}: No such file or directory\n`,
    )
    return 1
  }
  if (!canMount(process)) {
    yield* process.errors.write(
      'rpc.nfsd: Unable to access /proc/fs/nfsd errno 2 (No such file or directory).\n',
    )
    return 1
  }
  const server = new Server(process)
  server.listen(
    nfsPort,
    nfsService({ ...options, directory: found.value, isServing: livenessOf(process) }),
  )
  yield* process.print(started)
  server.exitOnSignal(['TERM', 'INT'], 0, 100)
  return yield* server.run()
}

/** The server of Kubernetes' examples. NFSv4 clients mount `/`, and NFSv3 clients `/exports`. */
function* volumeNfs(process: Process): Task<number> {
  const directory = '/exports'
  process.files.write(`${directory}/index.html`, 'Hello from NFS!\n')
  yield* process.print(`Serving ${directory}\n`)
  return yield* serve(process, { directory, paths: ['/', directory], started: 'NFS started\n' })
}

/** A server for NFSv4 only, which exports `SHARED_DIRECTORY` as `/`. */
function* nfsServerAlpine(process: Process): Task<number> {
  const directory = process.variables.get('SHARED_DIRECTORY')
  if (!directory) {
    yield* process.print('The SHARED_DIRECTORY environment variable is unset or null, exiting...\n')
    return 1
  }
  const readOnly = process.variables.has('READ_ONLY')
  return yield* serve(process, {
    directory,
    paths: ['/'],
    readOnly,
    started: 'Startup successful.\n',
  })
}

export const nfsServerImages = [
  ...images(
    'registry.k8s.io/volume-nfs k8s.gcr.io/volume-nfs gcr.io/google_containers/volume-nfs registry.k8s.io/e2e-test-images/volume/nfs',
    88,
    {
      on: debian('bookworm'),
      files: { 'usr/local/bin/run_nfs.sh': newProgram('nfsd'), exports: newDirectory() },
      entrypoint: ['/usr/local/bin/run_nfs.sh'],
      ports: [nfsPort],
      isComplete: true,
      volumes: ['/exports'],
      programs: { nfsd: volumeNfs },
    },
  ),
  image('itsthenetwork/nfs-server-alpine', 7.5, {
    on: alpine(),
    files: { 'usr/bin/nfsd.sh': newProgram('nfsd') },
    entrypoint: ['/usr/bin/nfsd.sh'],
    ports: [nfsPort],
    isComplete: true,
    programs: { nfsd: nfsServerAlpine },
  }),
]
