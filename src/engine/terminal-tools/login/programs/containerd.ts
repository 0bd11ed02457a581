import { runtimeKinds } from '../../../node/runtime/runtime-kind'
import type { Task } from '../../../sim/task'
import { guessedGap, refusedGap } from '../../../std/gap'
import { reportGap } from '../../../userland/shell/options'
import type { Process } from '../../../userland/shell/process'

const { socket, version } = runtimeKinds.containerd
const runtime = "plugins.'io.containerd.cri.v1.runtime'"

const defaultConfiguration = `version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []

[grpc]
  address = '${socket}'

[plugins]
  [plugins.'io.containerd.cri.v1.images'.pinned_images]
    sandbox = 'registry.k8s.io/pause:3.10.1'

  [${runtime}.containerd.runtimes.runc]
    runtime_type = 'io.containerd.runc.v2'

    [${runtime}.containerd.runtimes.runc.options]
      SystemdCgroup = false

  [${runtime}.cni]
    bin_dirs = ['/opt/cni/bin']
    conf_dir = '/etc/cni/net.d'
`

/** The `containerd` executable, as a user runs it from a shell. */
export function* containerd(process: Process): Task<number> {
  const command = process.args.slice(1).join(' ')
  if (command === '--version' || command === '-v') {
    yield* process.print(`containerd github.com/containerd/containerd/v2 v${version}\n`)
  } else if (command === 'config default') {
    yield* process.print(defaultConfiguration)
    yield* reportGap(
      process,
      guessedGap(
        'program',
        'containerd config default',
        "this is an excerpt, and Kubarium's containerd doesn't read config.toml",
      ),
    )
  } else {
    yield* reportGap(
      process,
      refusedGap(
        'program',
        `containerd ${command}`.trim(),
        'Kubarium simulates only --version and config default',
      ),
    )
    return 1
  }
  return 0
}
