// The gallery's examples. Each is a file `topics/TOPIC/NUMBER-ID.yaml`, and may have a controller
// in a `.js` file with the same name.
import { type Example, parseExample } from './example'

export type { Example }

/** The title of each directory in `topics`, in the gallery's order. */
export const topics: { readonly [directory: string]: string } = {
  'first-steps': 'First steps',
  healing: 'Healing and failure',
  rollouts: 'Rollouts',
  services: 'Services and probes',
  'multi-container': 'Multi-container pods',
  scheduling: 'Scheduling',
  workloads: 'Workloads',
  storage: 'Storage',
  configuration: 'Configuration',
  limits: 'Limits and security',
  permissions: 'Users and permissions',
  admission: 'Admission',
  extending: 'Extending the API',
  apps: 'Complete apps',
}

// With a type argument, Vitest would cache this module and miss a new file.
const files: Record<string, string> = import.meta.glob('./topics/*/*.{yaml,js}', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/**
 * All examples, ordered by topic. `src/testing/gallery` runs each example and checks that it does
 * what its hint promises.
 */
export const examples: readonly Example[] = Object.entries(topics).flatMap(([directory, topic]) =>
  Object.entries(files)
    .filter(([path]) => path.startsWith(`./topics/${directory}/`) && path.endsWith('.yaml'))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, text]) => ({
      ...parseExample(text),
      id: path.replace(/^.*\/\d+-|\.yaml$/g, ''),
      topic,
      script: files[path.replace(/yaml$/, 'js')],
    })),
)
