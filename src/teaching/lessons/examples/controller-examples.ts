// The examples that are scripts. They have no steps, because their point is to edit the script.
import packerScript from './controllers/packer.js?raw'
import packerManifest from './controllers/packer.yaml?raw'
import podsetScript from './controllers/podset.js?raw'
import podsetManifest from './controllers/podset.yaml?raw'
import websiteScript from './controllers/website.js?raw'
import websiteManifest from './controllers/website.yaml?raw'
import type { Example } from './example'

export const controllerExamples: readonly Omit<Example, 'topic'>[] = [
  {
    id: 'podset',
    title: 'Write a controller: a small ReplicaSet',
    watch:
      'The script keeps two pods for the PodSet `demo`. Delete one, or change `replicas` in `podset.yaml`.',
    yaml: podsetManifest,
    script: podsetScript,
  },
  {
    id: 'website',
    title: 'Write an operator for a Website',
    watch:
      'The script turns the Website `blog` into a Deployment and a Service. Set `SPARE_PODS` to 1, and run it again.',
    yaml: websiteManifest,
    script: websiteScript,
  },
  {
    id: 'packer',
    title: 'Write a scheduler',
    watch:
      'The script binds the pods of `packed` to the first node without taints. Change `at(0)` to `at(-1)`, run it again, and delete a pod.',
    yaml: packerManifest,
    script: packerScript,
  },
]
