// Gives `docker` the builder and the images, and records its changes for a run without history.
import type { DockerHost } from '../../cli/workstation/docker/host'
import { clusterNameOf } from '../../lab/spec/installers'
import type { UserImages } from '../../node/runtime/images/user-images'
import type { ProcessEnv } from '../../sim/process'
import { buildOwnImage } from '../build-image'
import { ImagePlaces } from '../image-places'
import type { LabHost } from '../lab-program/lab-program'

export function dockerHost(env: ProcessEnv, lab: LabHost, images: UserImages): DockerHost {
  const { sim, spec, actions } = lab
  const places = new ImagePlaces(sim, images)
  const roles = spec.hosted ? ['worker'] : ['master', 'worker']
  return {
    clusterName: clusterNameOf(spec),
    registries: images,
    nodes: () => roles.flatMap((role) => sim.machines.filter((one) => one.spec.role === role)),
    list: (place) => places.list(place),
    build: (command) => buildOwnImage(env, { sim, images }, command),
    recordBuild(command) {
      actions.setup.noteTyped(command)
      actions.setup.record(command)
    },
    setTag(tag) {
      const command = { type: 'setImageTag', ...tag } as const
      actions.setup.noteTyped(command)
      return lab.perform(command)
    },
  }
}
