// `kubectl kustomize`. Mirrors `NewCmdKustomize` in k8s.io/kubectl, which wraps `kustomize build`.

import { bytesOf } from '../../../std/bytes'
import { sortKeys } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { buildKustomization } from '../kustomize/build'
import { yamlText } from '../printers/yaml'

export const kustomize: Command = {
  ...interfaceOf('kustomize'),
  *run(call) {
    const [directory = '.', ...more] = call.args
    if (more.length > 0) {
      throw new CliFailure('specify one path to a kustomization.yaml')
    }
    const objects = yield* buildKustomization(call, directory)
    const text = objects.map((object) => yamlText(sortKeys(object))).join('---\n')
    const path = call.flags.text('output')
    if (!path) {
      yield* call.print(text)
      return
    }
    const written = call.env.files.write(path, bytesOf(text))
    if (!written.ok) throw new CliFailure(`open ${path}: no such file or directory`)
  },
}
