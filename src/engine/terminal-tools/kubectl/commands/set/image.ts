// `kubectl set image`. Mirrors `SetImageOptions.Run` in k8s.io/kubectl.

import type { KubeObject } from '../../../../api/object'
import { goQuote } from '../../../../std/go-text'
import { CliFailure } from '../../../cobra/failure'
import type { Command } from '../../call'
import { throwAll, UnprefixedFailure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { fetchAllObjects } from '../../writing/change'
import { parsePairArgs, splitPairs } from '../../writing/pairs'
import { withContainers, withPodSpec } from '../../writing/pod-spec'
import { createObjectWriter } from '../../writing/writing'
import { changeEach, noResourcesMessage } from './change'

export const setImage: Command = {
  ...interfaceOf('set image'),
  *run(call) {
    const { flags } = call
    const writer = yield* createObjectWriter(call)
    const { resources, pairArgs } = splitPairs(call.args, 'image')
    const { set: images } = parsePairArgs(pairArgs, 'image', false)
    const found = yield* fetchAllObjects(call, resources)
    const failures: CliFailure[] = []
    if (flags.is('all') && flags.text('selector')) {
      failures.push(new CliFailure('cannot set --all and --selector at the same time'))
    }
    if (resources.length === 0 && flags.list('filename').length === 0 && !flags.text('kustomize')) {
      failures.push(new CliFailure(noResourcesMessage))
    }
    if (images.size === 0) failures.push(new CliFailure('at least one image update is required'))
    if (images.size > 1 && images.has('*')) {
      failures.push(
        new CliFailure(
          'all containers are already specified by *, but saw more than one container_name=container_image pairs',
        ),
      )
    }
    throwAll(failures)
    yield* changeEach(call, writer, found, {
      operation: 'image updated',
      errorPrefix: 'failed to patch image update to pod template: ',
      change: (object) => withImages(object, images),
    })
  },
}

/**
 * Returns the object with new container images. `images` is keyed by container name, and the key
 * `*` matches all containers.
 */
export function withImages<T extends KubeObject>(
  object: T,
  images: ReadonlyMap<string, string>,
): T {
  return withPodSpec(object, (spec) => {
    const names = [...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name)
    for (const name of images.keys()) {
      if (name === '*' || names.includes(name)) continue
      throw new UnprefixedFailure(`error: unable to find container named ${goQuote(name)}`)
    }
    const imageOf = (name: string) => images.get(name) ?? images.get('*')
    return withContainers(
      spec,
      (name) => imageOf(name) !== undefined,
      (container) => ({ ...container, image: imageOf(container.name)! }),
    )
  })
}
