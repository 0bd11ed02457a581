import { findReleaseImage } from '../../userland/images/families/release'
import { pauseProgram } from '../../userland/images/programs/small'
import { noInput, outputTo } from '../../userland/shell/streams'
import { ContainerComputer } from './container-computer'
import type { ContainerOptions } from './container-options'
import { type ContainerConfig, type Cri, criServiceName } from './cri'

const config: ContainerConfig = {
  name: 'POD',
  image: 'registry.k8s.io/pause:3.10.2',
  attempt: 0,
  env: {},
  ports: [],
  annotations: {},
}
const ignore = () => {}
const noopOwner = { memory: undefined, wake: ignore, recordGuessedProgram: ignore, log: ignore }
const user = { uid: 65_535, gid: 65_535 }
const nullOutput = outputTo(() => {})

/**
 * The pause container of a pod with `shareProcessNamespace`. Its process is PID 1, and only holds
 * the shared PID namespace. It exits on SIGTERM, which ends the sandbox.
 */
export class PauseComputer extends ContainerComputer {
  constructor(options: ContainerOptions) {
    const image = findReleaseImage('registry.k8s.io/pause', '3.10.2') ?? options.image
    const crash = (error: unknown) => options.host.env.reportProgramError('pause', error)
    super({ ...options, id: options.sandbox.id, config, image }, { ...noopOwner, crash })
    const pause = this.processes.start({
      program: pauseProgram,
      args: ['/pause'],
      variables: new Map(),
      files: this.files.for(user),
      input: noInput,
      output: nullOutput,
      errors: nullOutput,
    })
    pause?.exited.onDone(() => {
      if (pause.terminatedBy) return
      this.end()
      options.host.machine.host.find<Cri>(criServiceName)?.stopPodSandbox(options.sandbox.id)
    })
  }
}
